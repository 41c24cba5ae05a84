import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { create } from 'zustand';
import type { Reply } from '../../../../protocol/messages.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';
import { runClock } from './experimentActions.ts';

interface Props {
  readonly id: 'sampling' | 'proxy' | 'zone' | 'rollout';
  /** The label of the button, and its effect. */
  readonly action: string;
  readonly act: () => Promise<Reply> | void;
  /** Key of the object whose selection shows the result on the map. */
  readonly shows?: string | undefined;
  readonly children: ReactNode;
}

/** The experiment that was opened last; it is open again after a selection has hidden the list. */
export const useOpened = create<{ readonly id: Props['id'] }>(() => ({ id: 'sampling' }));

const setOpened = (id: Props['id']): void => useOpened.setState({ id });

/** Renders one experiment: its explanation, its current figures and its buttons. */
export function Experiment({ id, action, act, shows, children }: Props) {
  const { t } = useTranslation('experiments');
  const [open] = useState(useOpened((s) => s.id === id));
  const [error, setError] = useState('');
  const begin = async (): Promise<void> => {
    runClock();
    const reply = await act();
    const failed = reply && (reply.code === 0 || reply.code >= 300);
    setError(failed ? ((reply.body as { message?: string }).message ?? t('noAnswer')) : '');
  };
  return (
    <details
      name="experiment"
      className="failure-experiment"
      open={open}
      onToggle={(e) => e.currentTarget.open && setOpened(id)}
    >
      <summary>{t(id)}</summary>
      <p>{t(`${id}.about`)}</p>
      {children}
      {error !== '' && (
        <p className="error-text" role="alert">
          {error}
        </p>
      )}
      <div className="flex-wrap">
        <Button
          data-id={`experiment/${id}`}
          onClick={() => void begin().catch(() => setError(t('noAnswer')))}
        >
          {action}
        </Button>
        {shows !== undefined && <Button onClick={() => selectWhenThere(shows)}>{t('show')}</Button>}
      </div>
    </details>
  );
}
