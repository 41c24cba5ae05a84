import type { CSSProperties } from 'react';
import { useTranslation } from 'react-i18next';
import { chosenValue } from '../../../course/lessons/experiment/choices.ts';
import type { Control } from '../../../course/lessons/experiment/Experiment.ts';
import { lineParts } from '../../../clients/kubectl/manifest/lineParts.ts';
import { YamlLine } from '../../base/kit/YamlLine.tsx';
import type { NoteMark } from '../../panels/editor/text/noteMarks.ts';
import { ControlButtons } from './ControlButtons.tsx';
import { isChanged, valueText } from './controlTexts.ts';
import type { ExcerptLine } from './excerptOf.ts';
import type { Setup } from './Setup.ts';

interface Props {
  readonly setup: Setup;
  readonly file: string;
  readonly lines: readonly ExcerptLine[];
  /** Those of them that sit on one of the lines are shown. */
  readonly controls: readonly Control[];
  readonly marks: readonly NoteMark[];
}

/** The indentation is padding, so that a wrapped line keeps it. */
function indentOf(text: string): CSSProperties {
  return { '--indent': `${text.length - text.trimStart().length}ch` };
}

/** Lines of a file, with each control in place of its value and the numbers of the notes that cite them. */
export function Listing({ setup, file, lines, controls, marks }: Props) {
  const { t } = useTranslation('experiment');
  const { places, choices } = setup.variant;
  const placed = controls.flatMap((control) => {
    const place = places[control.id];
    return place?.file === file ? { control, ...place } : [];
  });
  // A flat list with the controls' ids as keys keeps the focus when lines come and go.
  return lines.flatMap(({ line, text, isAfterGap }) => {
    const around = placed.filter((place) => place.line <= line && line <= place.endLine);
    const own = around.filter((place) => place.line === line);
    const numbers = marks.find((mark) => mark.line === line)?.numbers;
    const mark = numbers && (
      <div className="experiment-note-numbers">
        {numbers.split(' ').map((number) => (
          <b key={number}>
            <span className="sr">{t('note')} </span>
            {number}
          </b>
        ))}
      </div>
    );
    const row = {
      style: indentOf(text),
      'data-gap': isAfterGap,
      'data-absent': around.some(({ isAbsent }) => isAbsent),
      'data-changed': around.some(({ control }) => isChanged(control, choices)),
    };
    if (own.length === 0) {
      return (
        <div key={line} className="experiment-line" translate="no" {...row}>
          <span>{text.trimStart()}</span>
          {mark}
        </div>
      );
    }
    // A button such as `PVC` is not the field's name, so the real line follows it.
    const isAliased = own.some(
      ({ control }) =>
        control.sets === 'key' && valueText(chosenValue(control, choices)) !== lineParts(text).key,
    );
    return own.map(({ control, before, after }) => (
      <div key={control.id} className="experiment-line has-control" translate="no" {...row}>
        {!isAliased && before.trim() && (
          <span>
            <YamlLine text={before.trim()} />
          </span>
        )}
        <ControlButtons control={control} setup={setup} />
        {isAliased ? (
          <span className="experiment-written">
            <YamlLine text={text.trimStart()} />
          </span>
        ) : (
          after.trim() && <span>{after.trim()}</span>
        )}
        {mark}
      </div>
    ));
  });
}
