import { Guard } from '../../base/kit/Guard.tsx';
import { Blank, late } from '../../base/kit/late.tsx';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { useUsers } from '../../base/stores/usersStore.ts';

const LiveStrip = late(
  async () => (await import('../../views/users/LiveStrip.tsx')).LiveStrip,
  Blank,
);
const RateControls = late(
  async () => (await import('../../views/users/RateControls.tsx')).RateControls,
);

function useIsShown(): boolean {
  const runs = useCluster((s) => s.load);
  const isOpen = useUsers((s) => s.strip !== 'closed' || s.error !== '');
  return useCan('request') && (runs || isOpen);
}

/** The strip of what users get, from their first request until it is closed. It follows a view in that view's parent. */
export function UsersStrip({ isPresented = false }: { readonly isPresented?: boolean }) {
  return (
    useIsShown() && (
      <Guard what="strip">
        <LiveStrip isPresented={isPresented} />
      </Guard>
    )
  );
}

/** The strip's controls, which Present has in its footer. */
export function PresentedRate() {
  return useIsShown() && <RateControls isShort />;
}
