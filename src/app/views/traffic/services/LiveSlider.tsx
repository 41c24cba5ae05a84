import { useCluster } from '../../../base/stores/clusterStore.ts';
import { setServices } from '../../../base/stores/trafficTab.ts';
import { hasOnlyBuiltIn } from './hasOnlyBuiltIn.ts';
import { ServiceCountText, ServiceSlider } from './ServiceSlider.tsx';
import { useServices } from './useServices.ts';

/** The number of Services that the view assumes, and its slider. */
export function LiveSlider({ onMove }: { onMove?: () => void }) {
  const count = useServices();
  const choose = (services: number): void => {
    onMove?.();
    setServices(services === count.own ? undefined : services);
  };
  return (
    <>
      <ServiceCountText count={count} isBuiltIn={useCluster(hasOnlyBuiltIn)} />
      <ServiceSlider count={count} onChoose={choose} />
    </>
  );
}
