import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { manualUrl } from '../../base/kit/manualUrl.ts';
import type { FormValues, Field, Mistake, Preset } from './draft.ts';
import { FOLDED, FOLDED_FIELDS, PRESETS } from './draft.ts';
import { PresetPicture } from './PresetPicture.tsx';

/** The ID of the element that explains a mistake. */
export const MISTAKE_ID = 'describe-mistake';

interface Props {
  readonly draft: FormValues;
  readonly invalid: Mistake['field'] | undefined;
  readonly onChange: (draft: FormValues) => void;
}

/** The presets, the values of the chosen one, and the folded fields. */
export function DraftFields({ draft, invalid, onChange }: Props) {
  const { t, i18n } = useTranslation('describe');
  const [hasFolded] = useState(() => FOLDED_FIELDS.some((field) => draft.values[field]));
  const input = (field: Field, example?: string) => (
    <input
      key={field}
      name={field}
      value={draft.values[field] ?? ''}
      placeholder={example && t('example', { example })}
      aria-label={t(`field.${field}`)}
      aria-invalid={field === invalid}
      aria-describedby={field === invalid ? MISTAKE_ID : undefined}
      autoComplete="off"
      autoCapitalize="none"
      spellCheck={false}
      onChange={(e) => onChange({ ...draft, values: { ...draft.values, [field]: e.target.value } })}
    />
  );
  // The inputs stand inside the sentence, in the word order of each language.
  const sentence = t(`does.${draft.preset}`)
    .split(/<(\w+)>/)
    .map((part, i) =>
      i % 2 === 0 ? part : input(part as Field, part === 'text' ? 'Hello from v2' : undefined),
    );
  return (
    <>
      <div role="radiogroup" aria-label={t('presets')}>
        {(Object.keys(PRESETS) as Preset[]).map((preset) => (
          <div key={preset} className="describe-preset" data-chosen={preset === draft.preset}>
            <label>
              <input
                type="radio"
                name="preset"
                checked={preset === draft.preset}
                onChange={() => onChange({ ...draft, preset })}
              />
              {t(`preset.${preset}`)}
              <PresetPicture preset={preset} />
            </label>
            {preset === draft.preset && <p className="fields">{sentence}</p>}
          </div>
        ))}
      </div>
      <details open={hasFolded}>
        <summary>{t('more')}</summary>
        <div className="describe-folded fields">
          {FOLDED_FIELDS.map((field) => (
            <label key={field} className="side-text">
              {t(`field.${field}`)}
              {input(field, FOLDED[field])}
            </label>
          ))}
          <a
            className="link"
            href={`${manualUrl('containers', i18n.language)}#describe-what-an-image-does`}
            target="_blank"
            rel="noreferrer"
          >
            {t('manual')}
          </a>
        </div>
      </details>
    </>
  );
}
