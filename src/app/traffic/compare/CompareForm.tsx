import { ArrowRight, Send } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { Finder } from '../../session/Finder.tsx';
import type { Setting } from './settings.ts';
import { addressOf, OUTSIDE } from './parties.ts';
import { MODELS, PLACES } from './settings.ts';

/** All that the visitor chooses. */
export interface Choice extends Setting {
  readonly from: string;
  readonly to: string;
  readonly nth: number;
  /** Requests on an established connection instead of new connections. */
  readonly alive: boolean;
}

interface PickProps<T extends string> {
  readonly name: string;
  readonly value: T;
  readonly all: readonly T[];
  readonly label?: (x: T) => string;
  readonly onPick: (x: T) => void;
}

function Pick<T extends string>({ name, value, all, label, onPick }: PickProps<T>) {
  return (
    <select
      aria-label={name}
      title={name}
      value={value}
      onChange={(e) => onPick(e.currentTarget.value as T)}
    >
      {all.map((x) => (
        <option key={x} value={x}>
          {label ? label(x) : x}
        </option>
      ))}
    </select>
  );
}

interface Props {
  readonly head: ReactNode;
  readonly tail: ReactNode;
  readonly choice: Choice;
  readonly senders: readonly string[];
  readonly services: readonly string[];
  readonly onChange: (c: Partial<Choice>) => void;
}

/** Renders the choice of client, Service, connection type and latency model. */
export function CompareForm({ head, tail, choice, senders, services, onChange }: Props) {
  const { t } = useTranslation('lab');
  return (
    <form
      className="compare-form fields"
      onSubmit={(e) => {
        e.preventDefault();
        onChange({ nth: choice.nth + 1 });
      }}
    >
      {head}
      <span className="pair">
        <Pick
          name={t('from')}
          value={choice.from}
          all={senders}
          label={(x) => (x === OUTSIDE ? t('outside') : x)}
          onPick={(from) => onChange({ from })}
        />
        <Finder of="pods" onPick={(from) => onChange({ from })} />
        <ArrowRight size={14} aria-hidden />
        <Pick
          name={t('service')}
          value={choice.to}
          all={services}
          label={(x) => {
            const { to, by } = addressOf(x);
            return by === 'clusterIP' ? to : `${to} · ${t(`by.${by}`)}`;
          }}
          onPick={(to) => onChange({ to })}
        />
        <Finder of="services" onPick={(to) => onChange({ to })} />
      </span>
      <div className="seg" role="radiogroup" aria-label={t('connection')}>
        {([false, true] as const).map((alive) => (
          <label key={String(alive)} className={alive === choice.alive ? 'on' : ''}>
            <input
              type="radio"
              name="alive"
              checked={alive === choice.alive}
              onChange={() => onChange({ alive })}
            />
            {t(alive ? 'keepAlive' : 'newConnection')}
          </label>
        ))}
      </div>
      <Pick
        name={t('figures')}
        value={choice.model}
        all={MODELS}
        label={(m) => t(`model.${m}`)}
        onPick={(model) => onChange({ model })}
      />
      <Pick
        name={t('place')}
        value={choice.place}
        all={PLACES}
        label={(p) => t(`place.${p}`)}
        onPick={(place) => onChange({ place })}
      />
      {tail}
      <button type="submit" className="primary">
        <Send size={14} aria-hidden /> {t('sendOne')}
      </button>
    </form>
  );
}
