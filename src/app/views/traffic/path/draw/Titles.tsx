import { useTranslation } from 'react-i18next';
import { DICE } from '../geometry.ts';
import type { Exit } from '../layout.ts';
import type { Drawn } from './marks.tsx';
import { At, Label } from './marks.tsx';

/** How a mode finds the Service and how it picks an endpoint; both are keys of texts. */
export function Titles({ d, x, find, pick }: Drawn & { x: number; find: string; pick: string }) {
  const { t } = useTranslation('path');
  return (
    <>
      <Label at={[x, 268]} look="heavy hue" size={20}>
        {t(find)}
      </Label>
      {d.exits.length > 1 && (
        <Label at={[DICE - 26, 266]} look="heavy hue" size={20}>
          {t(d.request?.sticky ? 'affinity' : pick)}
        </Label>
      )}
    </>
  );
}

/** The label of an exit. It makes room for the packet that waits there. */
export function ExitLabel({ d, card, children }: Drawn & { card: Exit; children: string }) {
  const isPicked = card === d.picked;
  const lift = isPicked && d.isAt('pick') ? 31 : 18;
  return (
    <At when={isPicked && d.moment('pick', 0.6)}>
      {(done) => (
        <Label
          at={[DICE + 30, card.exit - lift]}
          look={`heavy odds ${done ? 'hue' : 'soft'}`}
          max={d.masquerades ? 46 : 64}
        >
          {children}
        </Label>
      )}
    </At>
  );
}
