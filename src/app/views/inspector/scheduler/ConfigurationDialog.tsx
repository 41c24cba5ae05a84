import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { parse } from 'yaml';
import { objectYaml } from '../../../../engine/kubectl/print/objectYaml.ts';
import type { Answers } from '../../../../protocol/questions.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { session } from '../../../base/session/session.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import './scheduler.css';

type Moves = NonNullable<Answers['whoWouldMove']['moves']>;

/** The result for the text: errors, the Pods that would move, or that it was applied. */
interface Said {
  readonly mistakes: readonly string[];
  readonly moves?: Moves | undefined;
  readonly taken?: boolean;
}

const SILENT: Said = { mistakes: [] };

const BARE = objectYaml({
  apiVersion: 'kubescheduler.config.k8s.io/v1',
  kind: 'KubeSchedulerConfiguration',
  profiles: [{ schedulerName: 'default-scheduler' }],
});

const PACKING = `apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
  - schedulerName: default-scheduler
    pluginConfig:
      - name: NodeResourcesFit
        args:
          scoringStrategy:
            type: MostAllocated
            resources:
              - { name: cpu, weight: 1 }
              - { name: memory, weight: 1 }
    plugins:
      score:
        disabled:
          - name: NodeResourcesBalancedAllocation
        enabled:
          - { name: NodeResourcesFit, weight: 5 }
`;

function read(text: string): { readonly value?: unknown; readonly mistake?: string } {
  try {
    return { value: parse(text, { version: '1.1' }) as unknown };
  } catch (error) {
    return { mistake: error instanceof Error ? error.message : String(error) };
  }
}

async function compare(text: string): Promise<Said> {
  const { value, mistake } = read(text);
  if (mistake !== undefined) return { mistakes: [mistake] };
  return session.order({ ask: 'whoWouldMove', configuration: value });
}

async function take(text: string): Promise<Said> {
  const { value, mistake } = read(text);
  if (mistake !== undefined) return { mistakes: [mistake] };
  const command = { do: 'configureScheduler', configuration: value } as const;
  try {
    await session.order({ ask: 'command', command });
    return { mistakes: [], taken: true };
  } catch (error) {
    return { mistakes: (error instanceof Error ? error.message : String(error)).split('\n') };
  }
}

function Moved({ moves }: { moves: Moves }) {
  const { t } = useTranslation('inspector');
  return (
    <>
      <p>{t('scheduler.moves', { count: moves.moves.length, tried: moves.tried })}</p>
      {moves.left > 0 && <p className="dim">{t('scheduler.left', { count: moves.left })}</p>}
      <ul className="moves divided">
        {moves.moves.slice(0, 200).map((m) => (
          <li key={m.key}>
            <b>{m.key}</b> {m.from} → {m.to.length > 0 ? m.to.join(', ') : t('scheduler.nowhere')}
          </li>
        ))}
      </ul>
    </>
  );
}

function Answer({ said }: { said: Said }) {
  const { t } = useTranslation('inspector');
  return (
    <div className="scheduler-said" aria-live="polite">
      {said.mistakes.length > 0 && (
        <ul className="mono bad error-text">
          {said.mistakes.map((m) => (
            <li key={m}>{m}</li>
          ))}
        </ul>
      )}
      {said.taken && <p>{t('scheduler.taken')}</p>}
      {said.moves && <Moved moves={said.moves} />}
    </div>
  );
}

/** Renders the live KubeSchedulerConfiguration editor: errors, Pods that would move, apply. */
export function ConfigurationDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('inspector');
  const { value: inUse } = useAsked({ ask: 'schedulerConfiguration' }, 0);
  // The text begins as the configuration in use.
  const [edited, setText] = useState<string>();
  const text = edited ?? (inUse ? objectYaml(inUse) : '');
  const [said, say] = useState(SILENT);
  const begin = (other: string): void => {
    setText(other);
    say(SILENT);
  };
  return (
    <Dialog
      className="scheduler"
      title={t('scheduler.title')}
      about={t('scheduler.about')}
      onClose={onClose}
    >
      <textarea
        className="code-block"
        aria-label="KubeSchedulerConfiguration"
        spellCheck={false}
        value={text}
        onChange={(e) => setText(e.currentTarget.value)}
      />
      <Answer said={said} />
      <footer>
        <Button onClick={() => begin(BARE)}>{t('scheduler.default')}</Button>
        <Button onClick={() => begin(PACKING)}>{t('scheduler.packing')}</Button>
        <span className="grow" />
        <Button onClick={() => void compare(text).then(say)}>{t('scheduler.compare')}</Button>
        <Button look="primary" onClick={() => void take(text).then(say)}>
          {t('scheduler.take')}
        </Button>
      </footer>
    </Dialog>
  );
}
