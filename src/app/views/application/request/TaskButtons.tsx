import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import { Button } from '../../../base/kit/Button.tsx';
import type { TaskButton } from '../../../base/stores/lessonStore.ts';
import { useTaskButtons } from '../../../base/stores/lessonStore.ts';
import { parseAddress } from './address.ts';
import { CutNote } from './CutNote.tsx';
import type { Pressed } from './requestStore.ts';
import { currentPressed, resultOf, useRequest } from './requestStore.ts';
import { press } from './sending.ts';

function requestLine({ method, request }: TaskButton): string {
  const address = parseAddress(request);
  return `${method} ${typeof address === 'string' ? request : address.path}`;
}

/** The body is shown as it is, even if it is HTML. */
function Response({ button, visited }: Pressed) {
  const { t } = useTranslation('request');
  const result = resultOf(visited);
  const { status, body = '', isCut } = result?.answer ?? {};
  // The lesson explains the app's statuses. An Ingress controller means something else by its own 404.
  const isStopped = 'journey' in visited && visited.journey.stops.some(({ last }) => last);
  const meaning = status === undefined || isStopped ? undefined : button.responses[status];
  const why = 'problem' in visited ? `failure.${visited.problem}` : `result.${result!.outcome}`;
  const failure = t(computedKey(`request:${why}`));
  return (
    <>
      <code className="dim">{`${requestLine(button)} → ${status ?? failure}`}</code>
      {meaning && <span>{meaning}</span>}
      {body.trim() !== '' && <samp data-id="browser/response-body">{body.trim()}</samp>}
      {isCut && <CutNote />}
    </>
  );
}

/** The buttons that a lesson puts beside the page, each with its request, and the last response. */
export function TaskButtons() {
  const { t } = useTranslation('request');
  const buttons = useTaskButtons();
  const pressed = useRequest(currentPressed);
  if (buttons.length === 0) return null;
  return (
    <div className="browser-buttons" data-id="browser/buttons">
      <p className="dim">{t('buttons')}</p>
      <div>
        {buttons.map((button, n) => (
          <Button key={n} size="multiline" onClick={() => void press(button)}>
            <b>{button.label}</b>
            <code>{requestLine(button)}</code>
            {button.body !== undefined && <code>{button.body}</code>}
          </Button>
        ))}
      </div>
      <output data-id="browser/response">{pressed && <Response {...pressed} />}</output>
    </div>
  );
}
