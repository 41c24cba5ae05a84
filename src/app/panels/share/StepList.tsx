import { ArrowUp, Plus, X } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { LinkStep } from '../../base/link/address.ts';
import { STEP_NAMES } from '../../base/link/address.ts';
import { CHOICES } from '../../base/link/parseLink.ts';
import { activeFile, useEditor } from '../../base/stores/editorStore.ts';
import { fileStep } from './fileStep.ts';

/** Steps that are not listed begin with the file in front, if that is a manifest. */
const FIRST_VALUES: Partial<Record<LinkStep['name'], string>> = {
  template: 'deployment',
  do: 'kubectl get pods',
  wait: '30s',
  mode: 'nftables',
};

/** Returns a step with an example as its value. */
export function newStep(name: LinkStep['name']): LinkStep {
  const front = fileStep(activeFile(useEditor.getState()));
  return { name, value: FIRST_VALUES[name] ?? (front.name === 'apply' ? front.value : '') };
}

function StepField({ step, onChange }: { step: LinkStep; onChange: (value: string) => void }) {
  const { t } = useTranslation('link');
  const { name, value } = step;
  const choices = CHOICES.get(name);
  return (
    <label className="link-field">
      <span>
        <code>{name}=</code> {t(`about.${name}`)}
      </span>
      {choices ? (
        <select value={value} onChange={(e) => onChange(e.target.value)}>
          {[...new Set([...choices, value])].map((c) => (
            <option key={c}>{c}</option>
          ))}
        </select>
      ) : (
        <textarea
          value={value}
          rows={Math.min(5, value.split('\n').length)}
          spellCheck={false}
          autoCapitalize="off"
          onChange={(e) => onChange(e.target.value)}
        />
      )}
    </label>
  );
}

interface Props {
  readonly steps: readonly LinkStep[];
  readonly onChange: (steps: readonly LinkStep[]) => void;
}

/** Edits the steps of a link. */
export function StepList({ steps, onChange }: Props) {
  const { t } = useTranslation('link');
  return (
    <fieldset className="link-steps">
      <legend>{t('steps')}</legend>
      {steps.map((step, i) => (
        <div key={i} className="link-step">
          <StepField
            step={step}
            onChange={(value) => onChange(steps.with(i, { ...step, value }))}
          />
          <button
            type="button"
            className="btn bare"
            aria-label={t('earlier', { n: i + 1 })}
            disabled={i === 0}
            onClick={() => onChange(steps.toSpliced(i - 1, 2, step, steps[i - 1]!))}
          >
            <ArrowUp size={16} aria-hidden />
          </button>
          <button
            type="button"
            className="btn bare"
            aria-label={t('remove', { n: i + 1 })}
            onClick={() => onChange(steps.toSpliced(i, 1))}
          >
            <X size={16} aria-hidden />
          </button>
        </div>
      ))}
      <div className="link-choices">
        {STEP_NAMES.map((name) => (
          <button
            key={name}
            type="button"
            className="btn"
            aria-label={t('add', { name })}
            title={t(`about.${name}`)}
            onClick={() => onChange([...steps, newStep(name)])}
          >
            <Plus size={14} aria-hidden /> <code>{name}</code>
          </button>
        ))}
      </div>
    </fieldset>
  );
}
