import { Dices } from 'lucide-react';
import { Tabs } from 'radix-ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { hasText } from '../../base/kit/translate.ts';
import type { PodRow } from '../../../protocol/rows.ts';
import { Dialog } from '../../base/kit/Dialog.tsx';
import { Button, CloseButton } from '../../base/kit/Button.tsx';
import type { UsualFault } from '../../../course/scenarios/faults/UsualFault.ts';
import { readCluster, useCluster } from '../../base/stores/clusterStore.ts';
import { isSystem } from '../../base/stores/isSystem.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { isSecret, usePuzzle } from '../../base/stores/puzzleStore.ts';
import { breakIt, faultsOn, oneOf, reveal, runAll } from './breakIt.ts';
import './breaking.css';
import { Commands } from './Commands.tsx';
import { killLine } from './killLine.ts';
import { useNames } from './useNames.ts';

interface FaultsProps {
  readonly machine: string;
  readonly faults: readonly UsualFault[];
  readonly isBusy: boolean;
  readonly onBreak: (fault: UsualFault, isPuzzle: boolean) => void;
}

function Faults({ machine, faults, isBusy, onBreak }: FaultsProps) {
  const { t } = useTranslation('breaking');
  const { titleOf } = useNames();
  const planes = useCluster((s) => Object.values(s.nodes).filter((n) => n.controlPlane).length);
  const isBroken = useProblems((all) => all.some((p) => p.component));
  const puzzles = faults.filter((fault) => !fault.isSilent);
  const others = `breaking:others.${faults[0]!.component}`;
  const isCarried = planes > (faults[0]!.component === 'etcd' ? 2 : 1);
  return (
    <>
      {isCarried && hasText(others) && (
        <p className="break-others warning-note">{t(others, { n: planes })}</p>
      )}
      {puzzles.length > 1 && (
        <div className="break-puzzle flex-spread">
          <p>{t(isBroken ? 'puzzle.later' : 'puzzle.about')}</p>
          <Button
            look="primary"
            icon={Dices}
            data-id="break/puzzle"
            disabled={isBusy || isBroken}
            onClick={() => onBreak(oneOf(puzzles), true)}
          >
            {t('puzzle')}
          </Button>
        </div>
      )}
      <ul className="break-faults">
        {faults.map((fault) => (
          <li key={fault.id}>
            <b id={fault.id}>{titleOf(fault)}</b>
            <Commands lines={fault.breaks} machine={machine} />
            {fault.backend && <p className="dim">{t('switchesToVxlan')}</p>}
            <Button
              className="danger"
              data-id={`break/${fault.id}`}
              aria-describedby={fault.id}
              disabled={isBusy}
              onClick={() => onBreak(fault, false)}
            >
              {t('break')}
            </Button>
          </li>
        ))}
      </ul>
    </>
  );
}

interface PodFaultsProps {
  readonly pods: readonly PodRow[];
  readonly isBusy: boolean;
  readonly onKill: (pod: PodRow) => void;
}

/** The fault of the first screen's offer, for each of the user's Pods on the machine. */
function PodFaults({ pods, isBusy, onKill }: PodFaultsProps) {
  const { t } = useTranslation('breaking');
  return (
    <ul className="break-faults">
      {pods.map((pod) => (
        <li key={pod.uid}>
          <b id={pod.uid}>{t('kill', { name: pod.name })}</b>
          <Commands lines={[killLine(pod)]} machine={pod.node} />
          <Button
            className="danger"
            data-id={`break/${pod.name}`}
            aria-describedby={pod.uid}
            disabled={isBusy}
            onClick={() => onKill(pod)}
          >
            {t('break')}
          </Button>
        </li>
      ))}
    </ul>
  );
}

function ownPodsOn(machine: string): readonly PodRow[] {
  return [...readCluster().pods.values()].filter(
    (p) => p.node === machine && p.ready > 0 && !isSystem(p.namespace),
  );
}

interface Props {
  readonly machine: string;
  /** The component whose faults are in front. */
  readonly first: string;
  readonly onClose: () => void;
}

/** Offers the usual faults of a machine's components and Pods. */
export function BreakDialog({ machine, first, onClose }: Props) {
  const { t } = useTranslation('breaking');
  const faults = faultsOn(useCluster((s) => s.nodes[machine]?.controlPlane === true));
  const { nameOf } = useNames();
  const puzzle = usePuzzle();
  const [isBusy, setBusy] = useState(false);
  const [errors, setErrors] = useState<string>();
  const components = [...new Set(faults.map((fault) => fault.component))];
  const [pods] = useState(() => ownPodsOn(machine));
  const tabs = pods.length > 0 ? ['pods', ...components] : components;
  const finish = async (breaking: Promise<string | undefined>): Promise<void> => {
    setBusy(true);
    const failed = await breaking.catch(String);
    setBusy(false);
    setErrors(failed);
    if (failed === undefined) onClose();
  };
  return (
    <Dialog
      className="breaking prose"
      title={t('title', { machine })}
      about={t('about')}
      onClose={onClose}
    >
      {puzzle && isSecret(puzzle) && !isBusy ? (
        <div className="break-puzzle flex-spread">
          <p>{t('puzzle.open')}</p>
          <Button onClick={() => void reveal(puzzle)}>{t('reveal')}</Button>
        </div>
      ) : (
        <Tabs.Root
          className="breaking-tabs"
          defaultValue={tabs.includes(first) ? first : 'kubelet'}
        >
          <Tabs.List className="tabs" aria-label={t('components')}>
            {tabs.map((id) => (
              <Tabs.Trigger key={id} value={id}>
                {nameOf(id)}
              </Tabs.Trigger>
            ))}
          </Tabs.List>
          <Tabs.Content value="pods" tabIndex={-1}>
            <PodFaults
              pods={pods}
              isBusy={isBusy}
              onKill={(pod) => void finish(runAll([killLine(pod)], false))}
            />
          </Tabs.Content>
          {components.map((id) => (
            <Tabs.Content key={id} value={id} tabIndex={-1}>
              <Faults
                machine={machine}
                faults={faults.filter((fault) => fault.component === id)}
                isBusy={isBusy}
                onBreak={(fault, isPuzzle) => void finish(breakIt(fault, machine, isPuzzle))}
              />
            </Tabs.Content>
          ))}
        </Tabs.Root>
      )}
      {isBusy && <output>{t('busy')}</output>}
      {errors !== undefined && !isBusy && (
        <p className="error-text" role="alert">
          {t('failed')} <code className="break-commands pre-wrap">{errors}</code>
        </p>
      )}
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
