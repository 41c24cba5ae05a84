import { Play } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ObjectRow } from '../../../protocol/rows.ts';
import { Finder } from '../../session/Finder.tsx';
import { useCluster } from '../../stores/clusterStore.ts';
import { useRowsOf } from '../../stores/wanted.ts';
import type { LabFrame } from '../compare/Compare.tsx';
import { LoadTable } from './LoadTable.tsx';
import type { LoadChoice, Scene } from './manifests.ts';
import { loadManifest, loadPodOf, sceneManifest, SCENES } from './manifests.ts';
import { LeavingScene } from './LeavingScene.tsx';
import { ProxyChoice } from './ProxyChoice.tsx';
import { RulesInForce } from './RulesInForce.tsx';
import { applyObjects, deleteObjects } from './orders.ts';
import { LoadChart } from './LoadChart.tsx';

const RATES = [10, 50, 100, 200];
const CONNECTIONS = [1, 4, 16];
const START: LoadChoice = { rate: 50, connections: 4, keepAlive: false };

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

interface FormProps extends LabFrame {
  readonly targets: readonly ObjectRow[];
  readonly target: ObjectRow;
  readonly onTarget: (name: string) => void;
}

function LoadForm({ head, tail, targets, target, onTarget }: FormProps) {
  const { t } = useTranslation('lab');
  const [choice, choose] = useState(START);
  const [error, setError] = useState('');
  const name = loadPodOf(target.name);
  const runs = usePodNamed(target.namespace, name);
  const act = async (): Promise<void> => {
    if (runs) await deleteObjects([`pod/${name}`], target.namespace);
    else setError(await applyObjects(loadManifest(target.name, choice), target.namespace));
  };
  const change = (c: Partial<LoadChoice>): void => choose({ ...choice, ...c });
  return (
    <form
      className="lab-form fields"
      onSubmit={(e) => {
        e.preventDefault();
        void act();
      }}
    >
      {head}
      <select
        aria-label={t('service')}
        value={nameOf(target)}
        onChange={(e) => onTarget(e.currentTarget.value)}
      >
        {targets.map((s) => (
          <option key={s.uid}>{nameOf(s)}</option>
        ))}
      </select>
      <Finder of="services" onPick={onTarget} />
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
        <Play size={14} aria-hidden /> {t(runs ? 'load.stop' : 'load.start')}
      </button>
      {error !== '' && <output className="error">{error}</output>}
      {tail}
    </form>
  );
}

/** Renders a load generator, created in the cluster by an ordinary apply, and its results. */
export function LoadView({ head, tail }: LabFrame) {
  const { t } = useTranslation('lab');
  const targets = useTargets();
  const [chosen, choose] = useState('');
  useRowsOf(`Service/${chosen}`);
  const target = targets.find((s) => nameOf(s) === chosen) ?? targets[0];
  if (!target) {
    return (
      <div className="requests">
        <div className="lab-form">
          {head}
          {tail}
        </div>
        <p className="dim">{t('load.noService')}</p>
      </div>
    );
  }
  return (
    <div className="requests">
      <LoadForm head={head} tail={tail} targets={targets} target={target} onTarget={choose} />
      <LoadChart service={target} />
      <fieldset className="scenes">
        <legend>{t('scenes')}</legend>
        {SCENES.map((s) => (
          <SceneButton key={s} service={target} scene={s} />
        ))}
        <LeavingScene service={target} />
      </fieldset>
      <p className="dim">{t('load.about', { pod: loadPodOf(target.name) })}</p>
      <LoadTable />
      <RulesInForce />
    </div>
  );
}
