import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Control } from '../../../course/lessons/experiment/Experiment.ts';
import type { ControlPlace } from '../../../course/lessons/experiment/variantFiles.ts';
import { Button } from '../../base/kit/Button.tsx';
import type { NoteMark } from '../../panels/editor/text/noteMarks.ts';
import { NamedControl } from './ControlButtons.tsx';
import { isChanged, mainControl } from './controlTexts.ts';
import type { ExcerptLine } from './excerptOf.ts';
import { excerptOf, nearestLines } from './excerptOf.ts';
import { Listing } from './Listing.tsx';
import type { Setup } from './Setup.ts';

/** An excerpt has at most this many lines of a block that a control sets. */
const BLOCK_LINES_MAX = 8;

interface Props {
  readonly setup: Setup;
  /** The lines that the picture's notes cite, by file. */
  readonly marks: Readonly<Record<string, readonly NoteMark[]>>;
}

function linesOf({ line, endLine, isAbsent }: ControlPlace): readonly number[] {
  const length = endLine - line + 1;
  if (isAbsent || length > BLOCK_LINES_MAX) return [line];
  return Array.from({ length }, (_, index) => line + index);
}

function allLines(text: string): readonly ExcerptLine[] {
  const lines = text.trimEnd().split('\n');
  return lines.map((each, index) => ({ line: index + 1, text: each, isAfterGap: false }));
}

/** Every control: those of fields within an excerpt of their file, and then the others. */
export function ControlPanel({ setup, marks }: Props) {
  const { t } = useTranslation('experiment');
  const [isWhole, setWhole] = useState(false);
  const { controls } = setup.experiment;
  const { listings, choices } = setup.variant;
  // The other controls would hint at the answer to a prediction.
  const shown = controls.filter((control) => !setup.isAsking || isChanged(control, choices));
  const places = Object.entries(setup.variant.places).flatMap(([id, place]) =>
    shown.some((control) => control.id === id) ? place : [],
  );
  const controlled = new Set(places.map(({ file }) => file));
  const files = [...new Set([...controlled, ...Object.keys(listings)])];
  const excerpt = (file: string) =>
    excerptOf(listings[file]!, places.filter((place) => place.file === file).flatMap(linesOf));
  return (
    <div className="experiment-controls" data-whole={isWhole}>
      {files.slice(0, isWhole ? undefined : controlled.size || 1).map((file, index) => (
        <div key={file} className="experiment-file">
          <div className="experiment-file-name flex-spread">
            <b translate="no" className="cut">
              {file}
            </b>
            {index === 0 && (
              <Button
                look="link"
                data-id="experiment/whole-file"
                aria-expanded={isWhole}
                onClick={() => setWhole(!isWhole)}
              >
                {t(isWhole ? 'less' : 'wholeFile')}
              </Button>
            )}
          </div>
          <Listing
            setup={setup}
            file={file}
            lines={isWhole ? allLines(listings[file]!) : excerpt(file)}
            controls={controls}
            marks={marks[file] ?? []}
          />
        </div>
      ))}
      {shown
        .filter(({ id }) => !Object.hasOwn(setup.variant.places, id))
        .map((control) => (
          <NamedControl key={control.id} control={control} setup={setup} />
        ))}
    </div>
  );
}

/** The controls on a phone. Only one is shown at first, so that the picture stays in view. */
export function FoldedControls({ setup, marks }: Props) {
  const { t } = useTranslation('experiment');
  const { experiment, variant } = setup;
  const likeliest = (): Control =>
    experiment.controls.find((each) => isChanged(each, variant.choices)) ?? mainControl(experiment);
  const [only, setOnly] = useState<Control | undefined>(likeliest);
  const place = only && variant.places[only.id];
  const count = experiment.controls.length - 1;
  const more = count > 0 ? t('more', { count }) : t('files');
  return (
    <>
      {(count > 0 || Object.keys(variant.listings).length > 0) && (
        <div className="experiment-file-name flex-spread">
          <b className="cut">{place?.file}</b>
          <Button
            look="link"
            data-id="experiment/more"
            aria-expanded={!only}
            onClick={() => setOnly(only ? undefined : likeliest())}
          >
            {only ? more : t('fold')}
          </Button>
        </div>
      )}
      {!only && <ControlPanel setup={setup} marks={marks} />}
      {only && !place && <NamedControl control={only} setup={setup} />}
      {place && (
        <Listing
          setup={setup}
          file={place.file}
          lines={nearestLines(variant.listings[place.file]!, place.line)}
          controls={[only]}
          marks={marks[place.file] ?? []}
        />
      )}
    </>
  );
}
