import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { fieldPlace } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { Finding, ObjectField } from '../../../../protocol/problems.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { fileWith, namespaceFor } from '../../../panels/editor/change/findObject.ts';
import { showField } from '../../../panels/editor/text/showField.ts';
import { CopiedCommand } from './CopiedCommand.tsx';

/** A longer text is not parsed. */
const PARSED_MAX = 100_000;

/** A field with its place, such as `web.yaml:12`, and its text. */
interface Line extends ObjectField {
  readonly place: string;
  readonly text: string;
}

/** Returns the line of an open file that has a problem's field, or else the field's path. */
function lineOf({
  object,
  field,
  value,
}: Pick<Finding, 'object' | 'field' | 'value'>): Pick<Line, 'place' | 'text'> {
  const path = field
    .map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`))
    .join('')
    .slice(1);
  const { kind, name } = parseKey(object);
  const inCluster = { place: `${kind} ${name}`, text: path };
  const file = fileWith(object);
  const found =
    file &&
    file.text.length <= PARSED_MAX &&
    fieldPlace(file.text, object, field, namespaceFor(file.text, object));
  if (!found) return inCluster;
  const lines = file.text.split('\n');
  const written = lines[found.line - 1]!.slice(found.column - 1, found.endColumn - 1);
  // After `kubectl set image`, the error is in the cluster and not in the file.
  if (value && !written.includes(value)) return inCluster;
  return {
    place: `${file.name}:${found.line}`,
    text: found.exact && kind !== 'Secret' ? written : path,
  };
}

/** Returns the line to change, and then the other places that the problem names. */
function linesOf(problem: Finding): readonly Line[] {
  return [problem, ...(problem.counterparts ?? [])]
    .map((at) => ({ ...at, ...lineOf(at) }))
    .filter(({ place }, i, all) => all.findIndex((line) => line.place === place) === i);
}

/** Renders the line to change, and the command that reveals a problem on a real cluster. */
export function ProblemDetails({
  problem,
  onLeave,
}: {
  readonly problem: Finding;
  readonly onLeave?: (() => void) | undefined;
}) {
  const { t } = useTranslation('problems');
  const { id, symptom, component } = problem;
  const [line, ...others] = useMemo(() => linesOf(problem), [problem]);
  const link = ({ object, field, place, text }: Line) => {
    const goToLine = (): void => {
      onLeave?.();
      showField(object, field).catch(reportFailure);
    };
    return can('change') ? (
      <Button key={place} look="link" title={text} onClick={goToLine}>
        {place}
      </Button>
    ) : (
      <span key={place} title={text}>
        {place}
      </span>
    );
  };
  return (
    <>
      {!component && line?.text && (
        <figure className="problem-quote" translate="no">
          <figcaption>{link(line)}</figcaption>
          <code>{line.text}</code>
        </figure>
      )}
      {others.length > 0 && (
        <div className="problem-related flex-wrap">
          {t('related')}
          {others.map(link)}
        </div>
      )}
      {/* A real cluster already has the remedy's command, with its context. */}
      {symptom && can('change') && (
        <figure className="problem-symptom">
          <figcaption>{t('symptom')}</figcaption>
          <CopiedCommand command={symptom} dataId={`symptom/${id}`} />
        </figure>
      )}
    </>
  );
}
