import { Dices, X } from 'lucide-react';
import { Dialog, Tabs } from 'radix-ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { UsualFault } from '../../../scenarios/faults/UsualFault.ts';
import '../../base/kit/dialog.css';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useProblems } from '../../base/stores/problemStore.ts';
import { isSecret, usePuzzle } from '../../base/stores/puzzleStore.ts';
import { breakIt, faultsOn, oneOf, reveal } from './breakIt.ts';
import './breaking.css';
import { Commands } from './Commands.tsx';
import { useNames } from './useNames.ts';

interface FaultsProps {
  readonly machine: string;
  readonly faults: readonly UsualFault[];
  readonly isBusy: boolean;
  readonly onBreak: (fault: UsualFault, isPuzzle: boolean) => void;
}

function Faults({ machine, faults, isBusy, onBreak }: FaultsProps) {
  const { t, i18n } = useTranslation('breaking');
  const { titleOf } = useNames();
  const planes = useCluster((s) => Object.values(s.nodes).filter((n) => n.controlPlane).length);
  const isBroken = useProblems((all) => all.some((p) => p.component));
  const puzzles = faults.filter((fault) => !fault.isSilent);
  const others = `others.${faults[0]!.component}`;
  const isCarried = planes > (others === 'others.etcd' ? 2 : 1);
  return (
    <>
      {isCarried && i18n.exists(others, { ns: 'breaking' }) && (
        <p className="break-others">{t(others, { n: planes })}</p>
      )}
      {puzzles.length > 1 && (
        <div className="break-puzzle">
          <p>{t(isBroken ? 'puzzle.later' : 'puzzle.about')}</p>
          <button
            type="button"
            className="primary"
            data-id="break/puzzle"
            disabled={isBusy || isBroken}
            onClick={() => onBreak(oneOf(puzzles), true)}
          >
            <Dices size={16} aria-hidden /> {t('puzzle')}
          </button>
        </div>
      )}
      <ul className="break-faults">
        {faults.map((fault) => (
          <li key={fault.id}>
            <b id={fault.id}>{titleOf(fault)}</b>
            <Commands lines={fault.breaks} machine={machine} />
            <button
              type="button"
              className="btn danger"
              data-id={`break/${fault.id}`}
              aria-describedby={fault.id}
              disabled={isBusy}
              onClick={() => onBreak(fault, false)}
            >
              {t('break')}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

interface Props {
  readonly machine: string;
  /** The component whose faults are in front. */
  readonly first: string;
  readonly onClose: () => void;
}

/** Offers the usual faults of a machine's components. */
export function BreakDialog({ machine, first, onClose }: Props) {
  const { t } = useTranslation('breaking');
  const faults = faultsOn(useCluster((s) => s.nodes[machine]?.controlPlane === true));
  const { nameOf } = useNames();
  const puzzle = usePuzzle();
  const [isBusy, setBusy] = useState(false);
  const [errors, setErrors] = useState<string>();
  const components = [...new Set(faults.map((fault) => fault.component))];
  const onBreak = async (fault: UsualFault, isPuzzle: boolean): Promise<void> => {
    setBusy(true);
    const failed = await breakIt(fault, machine, isPuzzle).catch(String);
    setBusy(false);
    setErrors(failed);
    if (failed === undefined) onClose();
  };
  return (
    <Dialog.Root open onOpenChange={(isOpen) => !isOpen && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="dialog-overlay" />
        <Dialog.Content className="dialog breaking">
          <Dialog.Title>{t('title', { machine })}</Dialog.Title>
          <Dialog.Description>{t('about')}</Dialog.Description>
          {puzzle && isSecret(puzzle) && !isBusy ? (
            <div className="break-puzzle">
              <p>{t('puzzle.open')}</p>
              <button type="button" className="btn" onClick={() => void reveal(puzzle)}>
                {t('reveal')}
              </button>
            </div>
          ) : (
            <Tabs.Root defaultValue={components.includes(first) ? first : 'kubelet'}>
              <Tabs.List aria-label={t('components')}>
                {components.map((id) => (
                  <Tabs.Trigger key={id} value={id}>
                    {nameOf(id)}
                  </Tabs.Trigger>
                ))}
              </Tabs.List>
              {components.map((id) => (
                <Tabs.Content key={id} value={id} tabIndex={-1}>
                  <Faults
                    machine={machine}
                    faults={faults.filter((fault) => fault.component === id)}
                    isBusy={isBusy}
                    onBreak={(fault, isPuzzle) => void onBreak(fault, isPuzzle)}
                  />
                </Tabs.Content>
              ))}
            </Tabs.Root>
          )}
          {isBusy && <output>{t('busy')}</output>}
          {errors !== undefined && !isBusy && (
            <p role="alert">
              {t('failed')} <code className="break-commands">{errors}</code>
            </p>
          )}
          <Dialog.Close className="btn bare break-close" aria-label={t('close')}>
            <X size={16} aria-hidden />
          </Dialog.Close>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
