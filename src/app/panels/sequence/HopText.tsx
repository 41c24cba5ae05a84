import { Explained } from '../../base/kit/Explained.tsx';
import { RichText } from '../../base/kit/RichText.tsx';
import { useCan } from '../../base/stores/permissions.ts';
import { useSay } from '../../base/stores/useSay.ts';
import { isClient } from '../../base/story/actors.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { symptomOf } from '../../base/story/symptomOf.ts';

/** The sentence of a hop or its group; for a refusal or an event also the message and its explanation. */
export function HopText({ hop, grouped = false }: { hop: Hop; grouped?: boolean }) {
  const say = useSay();
  const { message } = (useCan('seeCauses') ? hop : symptomOf(hop)).params;
  return (
    <span className={hop.failed ? 'hop-text failed' : 'hop-text'}>
      <span>
        <RichText text={say(hop, grouped)} />
      </span>{' '}
      {message !== undefined && (
        <Explained
          message={String(message)}
          refusal={hop.kind === 'response' && isClient(hop.to)}
        />
      )}
    </span>
  );
}
