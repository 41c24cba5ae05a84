import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { josa } from '../../../../protocol/josa.ts';
import { plainText } from '../../../../protocol/markup.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { Select } from '../../../base/kit/choices.tsx';
import { clockParts } from '../../../base/kit/clock.ts';
import { writtenObjects } from '../../lectures/evidence/changedLines.ts';
import type { Evidence, Source } from '../../lectures/evidence/Evidence.ts';
import { findSource, offers } from '../../lectures/evidence/findEvidence.ts';
import { commandOf } from '../../lectures/evidence/outputRows.ts';
import type { RecordedAction } from '../Recording.ts';
import { LineChooser, toggled } from './LineChooser.tsx';
import { readFields, referenceTo, sourcesUntil } from './recordedEvidence.ts';
import type { Reference, SlideEvidence } from './SlideEvidence.ts';
import { calloutsInPicture } from './SlideEvidence.ts';
import './evidenceSection.css';

/** The number of recent actions in each list, and the length of their names. */
const LISTED = { actions: 30, characters: 90 };
const NOTHING: SlideEvidence = { fields: {}, callouts: [] };

function nameOf(source: Source, is: Evidence['is']): string {
  const isTyped = source.script?.is === 'line';
  const objects = is === 'yaml' || !isTyped ? writtenObjects(source).join(', ') : '';
  const name = [commandOf(source), objects].filter(Boolean).join(' · ');
  const short = name.length > LISTED.characters ? `${name.slice(0, LISTED.characters)}…` : name;
  return `${short} (${clockParts(source.at!)[0]})`;
}

/** An Apply without a response yet has neither a command line nor output to show. */
const isBlank = ({ script, output }: Source, is: Evidence['is']): boolean =>
  is === 'output' && script?.is !== 'line' && output.trim() === '';

/** Returns the names of the recent actions by their indexes, newest first. */
function recentActions(
  sources: readonly Source[],
  is: Evidence['is'],
): ReadonlyMap<number, string> {
  const names = new Map<number, string>();
  for (let i = sources.length - 1; i >= 0 && names.size < LISTED.actions; i--)
    if (offers(sources[i]!, is) && !isBlank(sources[i]!, is)) names.set(i, nameOf(sources[i]!, is));
  return names;
}

interface ChooserProps {
  readonly is: Evidence['is'];
  readonly sources: readonly Source[];
  readonly evidence: SlideEvidence;
  readonly onChange: (reference: Reference | undefined) => void;
}

function ActionChooser({ is, sources, evidence, onChange }: ChooserProps) {
  const { t } = useTranslation('evidence');
  const recent = useMemo(() => recentActions(sources, is), [sources, is]);
  const source = useMemo(() => {
    const read = readFields(evidence)[is];
    return read && findSource(is, read, sources);
  }, [evidence, is, sources]);
  const reference = evidence.fields[is];
  const index = source ? sources.indexOf(source) : -1;
  // After a retake, the chosen action may no longer be a recent one.
  const names = source ? new Map(recent).set(index, nameOf(source, is)) : recent;
  return (
    <div>
      <label className="evidence-action">
        {t(is)}
        <Select
          label={t(is)}
          data-id={`recording/evidence-${is}`}
          values={[-1, ...names.keys()]}
          value={index}
          disabled={names.size === 0}
          textOf={(i) => names.get(i) ?? t(names.size === 0 ? `empty.${is}` : 'none')}
          onChoose={(i) => onChange(sources[i] && referenceTo(sources[i], sources))}
        />
      </label>
      {source && reference && (
        <LineChooser key={index} {...{ is, source, sources, reference, onChange }} />
      )}
    </div>
  );
}

interface Props {
  /** The actions of the slide's run, and its moment. */
  readonly actions: readonly RecordedAction[];
  readonly at: number;
  /** The picture leaves out unrelated workloads. */
  readonly hasFocus: boolean;
  readonly evidence: SlideEvidence | undefined;
  readonly onChange: (evidence: SlideEvidence) => void;
}

/** The part of a slide's dialog that adds output or YAML beside the picture, and hides callouts. */
export function EvidenceSection({ actions, at, hasFocus, evidence = NOTHING, onChange }: Props) {
  const { t } = useTranslation('evidence');
  const worded = useWorded();
  const sources = useMemo(() => sourcesUntil(actions, at), [actions, at]);
  const { fields } = evidence;
  const callouts = calloutsInPicture(evidence);
  // A file has the actions, but neither their commands nor their results.
  const isFromFile = actions[0]?.commands.length === 0;
  const { hide = [] } = fields;
  const change = (changed: SlideEvidence['fields']): void => {
    const kept = Object.entries({ ...fields, ...changed }).filter(([, value]) => value);
    onChange({ ...evidence, fields: Object.fromEntries(kept) });
  };
  return (
    <fieldset className="evidence-section" data-id="recording/evidence">
      <legend>{t('title')}</legend>
      {isFromFile && <p className="fine-print">{t('fromFile')}</p>}
      {!isFromFile &&
        (['output', 'yaml'] as const).map((is) => (
          <ActionChooser
            key={is}
            {...{ is, sources, evidence }}
            onChange={(reference) => change({ [is]: reference })}
          />
        ))}
      {hasFocus && (
        <label className="flex-row">
          <input
            type="checkbox"
            checked={!!fields.whole}
            onChange={(e) => change({ whole: e.target.checked })}
          />
          {t('whole')}
        </label>
      )}
      {callouts.length > 0 && (
        <fieldset className="evidence-callouts">
          <legend>{t('callouts')}</legend>
          {callouts.map(({ name, says }) => (
            <label key={name}>
              <input
                type="checkbox"
                checked={!hide.includes(name)}
                onChange={() => {
                  const names = toggled(hide, name);
                  change({ hide: names.length > 0 ? names : undefined });
                }}
              />
              {plainText(josa(worded(says)))}
            </label>
          ))}
        </fieldset>
      )}
    </fieldset>
  );
}
