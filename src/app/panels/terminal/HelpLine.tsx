import { Lightbulb } from 'lucide-react';
import { recognizeError } from '../../../help/errors/catalog.ts';
import { useWorded } from '../../base/i18n/useWorded.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { useHelpAllowed } from '../../base/stores/useHelpAllowed.ts';

/** The catalog's help for what a command printed. It is outside the transcript, so it is never copied or recorded. */
export function HelpLine({ errors }: { errors: string }) {
  const worded = useWorded();
  const isAllowed = useHelpAllowed();
  const known = recognizeError(errors);
  if (!known || !isAllowed(known.source)) return null;
  return (
    <p className="terminal-help" data-id="terminal/help">
      <Lightbulb size={16} aria-hidden />
      <span>
        <RichText text={worded(known)} />
      </span>
    </p>
  );
}
