import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ProfileSize } from '../../../clients/terminal/Clusters.ts';
import { SCENARIOS } from '../../../course/scenarios/scenarios.ts';
import { Button } from '../../base/kit/Button.tsx';

const SIZES: readonly ProfileSize[] = SCENARIOS.map((s) => ({
  controlPlanes: s.controlPlanes.length,
  workers: s.workers.length,
}));

interface Props {
  readonly onCreate: (name: string, size: ProfileSize) => Promise<void>;
}

/** A name and a size for another cluster. */
export function NewProfile({ onCreate }: Props) {
  const { t } = useTranslation('profiles');
  const [name, setName] = useState('');
  const [size, setSize] = useState(1);
  const [busy, setBusy] = useState(false);
  const create = async (): Promise<void> => {
    setBusy(true);
    await onCreate(name, SIZES[size]!);
    setBusy(false);
  };
  return (
    <form
      className="fields flex-row"
      aria-label={t('new')}
      onSubmit={(e) => {
        e.preventDefault();
        void create();
      }}
    >
      <b>{t('new')}</b>
      <input
        className="grow"
        required
        aria-label={t('name')}
        placeholder="dev"
        value={name}
        onChange={(e) => setName(e.target.value)}
      />
      <select aria-label={t('size')} value={size} onChange={(e) => setSize(Number(e.target.value))}>
        {SIZES.map((s, i) => (
          <option key={i} value={i}>
            {t('nodes', { ...s })}
          </option>
        ))}
      </select>
      <Button type="submit" disabled={busy}>
        {busy ? t('creating', { name }) : t('create')}
      </Button>
    </form>
  );
}
