import type { ProfileOrder, ProfileRow } from '../../protocol/profiles.ts';
import { newestMember } from '../simulated/newestMember.ts';
import { checkRoom } from './presetLimits.ts';
import { Run } from './Run.ts';
import { decodeSnapshot } from './snapshot.ts';

/** The visitor's clusters: minikube's profiles, each a cluster of its own. */
export interface Profiles {
  /** The one that runs. */
  open: string;
  /** The others are paused, each with its whole history. */
  readonly aside: Map<string, Run>;
  /** An earlier cluster of the open profile, which is not stored. */
  held?: Run | undefined;
}

/** The result of a profile order: a run to switch to, rows, or a refusal. */
export type ProfileResult =
  | { readonly run: Run }
  | { readonly rows: readonly ProfileRow[] }
  | { readonly refusal: string };

/** Models: minikube pkg/minikube/config/profile.go ProfileNameValid */
const NAME = /^[a-zA-Z0-9][a-zA-Z0-9-]+$/;

function rowOf(name: string, run: Run, open: boolean): ProfileRow {
  const { cluster } = run;
  const pods = new Map<string, number>();
  const { kvs } = newestMember(cluster).state;
  kvs.range('/registry/namespaces/', '/registry/namespaces0', (_, key) => {
    pods.set(key.slice('/registry/namespaces/'.length), 0);
  });
  kvs.range('/registry/pods/', '/registry/pods0', (_, key) => {
    const namespace = key.split('/')[3]!;
    pods.set(namespace, (pods.get(namespace) ?? 0) + 1);
  });
  const machines = cluster.present();
  const controlPlanes = cluster.controlPlaneMachines().length;
  return {
    name,
    open,
    controlPlanes,
    workers: machines.length - controlPlanes,
    poweredOff: machines.filter((m) => !cluster.actorsOn(m.name).some((a) => a.up)).length,
    now: cluster.sim.now,
    namespaces: [...pods].map(([namespace, n]) => ({ name: namespace, pods: n })),
  };
}

function rowsOf(p: Profiles, run: Run): readonly ProfileRow[] {
  const all = [...p.aside].map(([name, other]) => rowOf(name, other, false));
  return [...all, rowOf(p.open, run, true)].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Executes a profile order. The current run is set aside when another one is opened. */
export function profileOrder(p: Profiles, run: Run, o: ProfileOrder): ProfileResult {
  if (o.ask === 'holdCluster') p.held = run;
  if (o.ask === 'profiles' || o.ask === 'holdCluster') return { rows: rowsOf(p, run) };
  if (o.ask === 'openHeld') return p.held ? { run: p.held } : { refusal: 'no cluster is held' };
  if (o.ask === 'renewProfile') {
    checkRoom(o.config, p.aside);
    return { run: new Run(o.config) };
  }
  const there = p.aside.get(o.name);
  if (o.ask === 'startProfile') {
    if (!NAME.test(o.name)) return { refusal: `not a name of a profile: ${o.name}` };
    if (there || o.name === p.open) return { refusal: `profile ${o.name} exists` };
    checkRoom(o.config, [...p.aside, [p.open, run]]);
  } else if (!there) return { refusal: `no other profile ${o.name}` };
  if (o.ask === 'deleteProfile') {
    p.aside.delete(o.name);
    return { rows: rowsOf(p, run) };
  }
  const next =
    o.ask === 'startProfile' ? new Run(o.config, o.booted && decodeSnapshot(o.booted)) : there!;
  switchProfile(p, run, o.name);
  return { run: next };
}

/** Makes a profile the open one, and sets the current run aside unless it is that profile's. */
export function switchProfile(p: Profiles, run: Run, name: string): void {
  p.aside.set(p.open, run);
  p.aside.delete(name);
  p.open = name;
  p.held = undefined;
}
