import { useEffect } from 'react';
import { objectAddress } from '../../../../protocol/objectAddress.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useForwards } from '../../../base/stores/forwardStore.ts';
import { useProjectAddress } from '../../../base/stores/lessonStore.ts';
import { setAddresses } from './requestStore.ts';

/** Reads the addresses that the browser can open, again whenever an entrance, a Service or a port-forward changes. */
export function useAddresses(): void {
  const version = useApplication(({ facts }) =>
    JSON.stringify(
      facts?.namespaces.map((n) => [
        n.entrances,
        n.gatewayApi,
        n.services.flatMap((s) => s.outside),
      ]),
    ),
  );
  const { value } = useAsked({ ask: 'outsideAddresses' }, version);
  const forwards = useForwards();
  const page = useProjectAddress();
  useEffect(() => {
    const local = forwards.map(({ localPort, pod }) => ({
      address: `localhost:${localPort}/`,
      object: pod,
    }));
    const own = objectAddress(page) ? [{ address: page, object: '' }] : [];
    if (value) setAddresses([...value, ...local, ...own]);
  }, [value, forwards, page]);
}
