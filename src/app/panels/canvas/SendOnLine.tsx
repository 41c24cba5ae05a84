import { useLayoutEffect } from 'react';
import { sendPlace } from '../../base/graph/labels.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { rectStyle } from '../../base/kit/geometry.ts';
import { setButtonOnMap } from '../../base/stores/usersStore.ts';
import { SendRequests } from '../users/SendRequests.tsx';

/** Puts Send requests on the line of the Pod network, where it takes no room from the machines. */
export function SendOnLine({ layout }: { layout: Layout }) {
  const box = sendPlace(layout);
  const hasRoom = box !== undefined;
  useLayoutEffect(() => {
    setButtonOnMap(hasRoom);
    return () => setButtonOnMap(false);
  }, [hasRoom]);
  return box && <SendRequests className="on-line nopan" style={rectStyle(box)} />;
}
