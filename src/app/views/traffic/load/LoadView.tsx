import { Play, Square } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Service } from '../../../../engine/api/core/service/fields.ts';
import type { ObjectRow } from '../../../../protocol/rows.ts';
import { Finder } from '../../../base/session/Finder.tsx';
import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useRowsOf } from '../../../base/stores/wanted.ts';
import { LabBar } from '../LabBar.tsx';
import { chooseLoad, chooseLoadTarget, useLab } from '../labStore.ts';
import { LoadTable } from './LoadTable.tsx';
import type { LoadChoice, Scene } from './manifests.ts';
import { loadManifest, loadPodOf, loadPort, sceneManifest, SCENES } from './manifests.ts';
import { LeavingScene } from './LeavingScene.tsx';
import { ProxyChoice } from './ProxyChoice.tsx';
import { RulesInForce } from './RulesInForce.tsx';
import { applyObjects, deleteObjects } from './orders.ts';
import { LoadChart } from './LoadChart.tsx';

const RATES = [10, 50, 100, 200];
const CONNECTIONS = [1, 4, 16];

const nameOf = (s: ObjectRow): string => `${s.namespace}/${s.name}`;

/** Services that choose their Pods by labels. */
function useTargets(): readonly ObjectRow[] {
  const objects = useCluster((s) => s.objects);
  return Object.values(objects).filter(
    (o) => o.kind === 'Service' && o.selector !== null && o.namespace !== 'kube-system',
  );
}

function usePodNamed(namespace: string, name: string): boolean {
  useRowsOf(`Pod/${namespace}/${name}`);
  return useCluster((s) =>
    [...s.pods.values()].some((p) => p.namespace === namespace && p.name === name),
  );
}

interface NumberProps {
  readonly name: string;
  readonly value: number;
  readonly all: readonly number[];
  readonly say: (n: number) => string;
  readonly onPick: (n: number) => void;
}

function NumberChoice({ name, value, all, say, onPick }: NumberProps) {
  return (
    <select aria-label={name} value={value} onChange={(e) => onPick(Number(e.currentTarget.value))}>
      {all.map((n) => (
        <option key={n} value={n}>
          {say(n)}
        </option>
      ))}
    </select>
  );
}

function SceneButton({ service, scene }: { service: ObjectRow; scene: Scene }) {
  const { t } = useTranslation('lab');
  const name = `${service.name}-${scene}`;
  const there = usePodNamed(service.namespace, name);
  const act = (): void => {
    if (there) void deleteObjects([`pod/${name}`, `networkpolicy/${name}`], service.namespace);
    else void applyObjects(sceneManifest(service, scene), service.namespace);
  };
  return (
    <button type="button" aria-pressed={there} data-id={`scene/${scene}`} onClick={act}>
      {t(`scene.${scene}`)}
    </button>
  );
}

function LoadForm({ targets, target }: { targets: readonly ObjectRow[]; target: ObjectRow }) {
  const { t } = useTranslation('lab');
  const choice = useLab((s) => s.load);
  const [error, setError] = useState('');
  const name = loadPodOf(target.name);
  const runs = usePodNamed(target.namespace, name);
  const act = async (): Promise<void> => {
    if (runs) return deleteObjects([`pod/${name}`], target.namespace);
    const found = await session.order({ ask: 'object', key: `Service/${nameOf(target)}` });
    const port = loadPort((found?.object ?? {}) as Service);
    if (port === undefined) return setError(t('load.noPort', { service: target.name }));
    return setError(await applyObjects(loadManifest(target.name, port, choice), target.namespace));
  };
  const change = (c: Partial<LoadChoice>): void => chooseLoad({ ...choice, ...c });
  const Icon = runs ? Square : Play;
  return (
    <form
      onSubmit={(e) => {
        e.preventDefault();
        void act();
      }}
    >
      <select
        aria-label={t('service')}
        value={nameOf(target)}
        onChange={(e) => chooseLoadTarget(e.currentTarget.value)}
      >
        {targets.map((s) => (
          <option key={s.uid}>{nameOf(s)}</option>
        ))}
      </select>
      <Finder of="services" onPick={chooseLoadTarget} />
      <NumberChoice
        name={t('load.rate')}
        value={choice.rate}
        all={RATES}
        say={(n) => t('load.perSecond', { count: n })}
        onPick={(rate) => change({ rate })}
      />
      <NumberChoice
        name={t('load.connections')}
        value={choice.connections}
        all={CONNECTIONS}
        say={(n) => t('load.connectionCount', { count: n })}
        onPick={(connections) => change({ connections })}
      />
      <label>
        <input
          type="checkbox"
          checked={choice.keepAlive}
          onChange={(e) => change({ keepAlive: e.currentTarget.checked })}
        />{' '}
        keep-alive
      </label>
      <ProxyChoice />
      <button type="submit" className="primary" data-id="button/load">
        <Icon size={14} aria-hidden /> {t(runs ? 'load.stop' : 'load.start')}
      </button>
      {error !== '' && <output className="error">{error}</output>}
    </form>
  );
}

/** Renders a load generator, created in the cluster by an ordinary apply, and its results. */
export function LoadView() {
  const { t } = useTranslation('lab');
  const targets = useTargets();
  const chosen = useLab((s) => s.target);
  useRowsOf(`Service/${chosen}`);
  const target = targets.find((s) => nameOf(s) === chosen) ?? targets[0];
  if (!target) {
    return (
      <>
        <LabBar>
          <Finder of="services" onPick={chooseLoadTarget} />
        </LabBar>
        <p className="dim">{t('load.noService')}</p>
      </>
    );
  }
  return (
    <>
      <LabBar>
        <LoadForm targets={targets} target={target} />
      </LabBar>
      <LoadChart service={target} />
      <LoadTable />
      <fieldset className="scenes">
        <legend>{t('scenes')}</legend>
        {SCENES.map((s) => (
          <SceneButton key={s} service={target} scene={s} />
        ))}
        <LeavingScene service={target} />
      </fieldset>
      <p className="dim">{t('load.about', { pod: loadPodOf(target.name) })}</p>
      <RulesInForce />
    </>
  );
}
