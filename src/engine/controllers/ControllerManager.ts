import { ApiClient } from '../client/ApiClient.ts';
import { EventRecorder } from '../client/EventRecorder.ts';
import { LeaderElector } from '../client/LeaderElector.ts';
import type { Part } from '../sim/Actor.ts';
import { Actor } from '../sim/Actor.ts';
import type { Simulation } from '../sim/Simulation.ts';
import type { StepsOf } from '../sim/Steps.ts';
import { MS } from '../sim/time.ts';
import { BootstrapSigner } from './bootstrap/BootstrapSigner.ts';
import { TokenCleaner } from './bootstrap/TokenCleaner.ts';
import { Approver } from './certificates/Approver.ts';
import { requestSource } from './certificates/RequestController.ts';
import { Signer } from './certificates/Signer.ts';
import type { Controller } from './common/Controller.ts';
import { Informers } from './common/Informers.ts';
import { CronJobController } from './cronjob/CronJobController.ts';
import { DaemonSetController } from './daemon/DaemonSetController.ts';
import { DeploymentController } from './deployment/DeploymentController.ts';
import { DisruptionController } from './disruption/DisruptionController.ts';
import { EndpointsController } from './endpoint/EndpointsController.ts';
import { EndpointSliceController } from './endpointslice/EndpointSliceController.ts';
import { MirroringController } from './endpointslicemirroring/MirroringController.ts';
import { GarbageCollector } from './garbagecollector/GarbageCollector.ts';
import { HorizontalController } from './podautoscaler/HorizontalController.ts';
import { JobController } from './job/JobController.ts';
import { NamespaceController } from './namespace/NamespaceController.ts';
import { NodeIpamController } from './nodeipam/NodeIpamController.ts';
import { NodeLifecycleController } from './nodelifecycle/NodeLifecycleController.ts';
import { PersistentVolumeController } from './persistentvolume/PersistentVolumeController.ts';
import { PodGCController } from './podgc/PodGCController.ts';
import { PVCProtectionController } from './pvcprotection/PVCProtectionController.ts';
import { PVProtectionController } from './pvprotection/PVProtectionController.ts';
import { ReplicationManager } from './replication/ReplicationManager.ts';
import { ReplicaSetController } from './replicaset/ReplicaSetController.ts';
import { ResourceQuotaController } from './resourcequota/ResourceQuotaController.ts';
import { RootCACertPublisher } from './rootcapublisher/RootCACertPublisher.ts';
import { ServiceAccountController } from './serviceaccount/ServiceAccountController.ts';
import { StatefulSetController } from './statefulset/StatefulSetController.ts';
import { TTLController } from './ttl/TTLController.ts';
import { TTLAfterFinishedController } from './ttlafterfinished/TTLAfterFinishedController.ts';
import { TaintEvictionController } from './tainteviction/TaintEvictionController.ts';
import { TokensController } from './serviceaccount/TokensController.ts';
import { goQuote } from '../go/goQuote.ts';
import { ComponentConnection } from '../client/ComponentConnection.ts';
import { usualElection } from '../client/start/Election.ts';
import {
  electionMistake,
  readDelegation,
  readElection,
  readKubeconfig,
} from '../client/start/readElected.ts';
import { klog } from '../startup/klog.ts';
import type {
  ContainedProgram,
  OwnContainer,
  ProbeTarget,
  ServingSocket,
} from '../startup/OwnContainer.ts';
import { ownContainer } from '../startup/OwnContainer.ts';
import { ProgramExit } from '../startup/ProgramExit.ts';
import { listensAt, ServerStart } from '../startup/ServerStart.ts';
import { isSelected } from './start/controllerNames.ts';
import { MANAGER_FLAGS } from './start/flagTable.ts';
import type { BuildError, ManagerSettings } from './start/readSettings.ts';
import { kubeadmSettings, readControllers, readSettings } from './start/readSettings.ts';
import { AttachDetachController } from './attachdetach/AttachDetachController.ts';
import { EphemeralController } from './ephemeral/EphemeralController.ts';
import { ExpandController } from './expand/ExpandController.ts';

/** Delay from synced informers to running controllers, which poll their caches every 100 ms. */
const START_US = 100 * MS;

interface ManagerFlags {
  /** --cluster-cidr */
  readonly clusterCIDR: string;
  /** --endpoint-updates-batch-period and --endpointslice-updates-batch-period */
  readonly endpointBatchUs: number;
}

declare module '../sim/Steps.ts' {
  interface Steps extends StepsOf<'manager', ControllerManager> {}
}

/**
 * The process `<machine>/kube-controller-manager`: an election, and for the leader one set of
 * shared informers and the controllers, each with a client of its own.
 * Models: cmd/kube-controller-manager/app/controllermanager.go
 */
export class ControllerManager extends Actor implements Part, ContainedProgram {
  readonly state: { working: boolean; settings: ManagerSettings };
  readonly handlers = { begin: () => this.#begin() };
  readonly elector: LeaderElector;
  readonly #connection: ComponentConnection;
  readonly #informers: Informers;
  readonly #controllers: readonly Controller[];

  /** `server` returns the API server on the same machine. */
  constructor(
    sim: Simulation,
    machine: string,
    server: () => readonly Actor[],
    flags: ManagerFlags,
  ) {
    super(sim, machine, 'kube-controller-manager');
    this.state = { working: false, settings: kubeadmSettings(flags.clusterCIDR) };
    this.addPart('manager', this);
    this.#connection = new ComponentConnection(this, server, () => this.elector.state);
    const api = new ApiClient(this, this.#connection);
    this.#informers = new Informers(this, api);
    this.#controllers = controllersOf(this, api, this.#informers, flags);
    this.#informers.onSynced(() => this.#informersFilled());
    this.elector = new LeaderElector(this, api, {
      lease: 'kube-controller-manager',
      events: new EventRecorder(this, 'leaderEvents', api, api.userAgent),
      release: false,
      lastLine: ['controllermanager.go:413', '"leaderelection lost/stopped"'],
      onStartedLeading: () => this.#informers.start(),
      onStoppedLeading: () => this.#stand(),
    });
  }

  get socket(): ServingSocket {
    return this.state.settings.socket;
  }

  get attachDetach(): AttachDetachController {
    return this.#controllers.find((c) => c instanceof AttachDetachController)!;
  }

  get nodeLifecycle(): NodeLifecycleController {
    return this.#controllers.find((c) => c instanceof NodeLifecycleController)!;
  }

  get taintEviction(): TaintEvictionController {
    return this.#controllers.find((c) => c instanceof TaintEvictionController)!;
  }

  configure(container: OwnContainer): void {
    const start = new ServerStart(this, container, MANAGER_FLAGS);
    const controllers = readControllers(start);
    const kubeconfig = readKubeconfig(start, 'kubeconfig', start.flags.text('kubeconfig'));
    const socket = start.listen(this.#connection.ip);
    readDelegation(start);
    const election = readElection(start, usualElection('kube-controller-manager'));
    const mistake = electionMistake(election);
    if (mistake) {
      const log = `panic: ${mistake.error} [recovered, repanicked]`;
      throw new ProgramExit(start.flags.cause(mistake.flag, 'value', log), 2);
    }
    this.state.settings = readSettings(start, controllers, socket);
    Object.assign(this.elector.state, { kubeconfig, election });
  }

  probe(target: ProbeTarget): number | undefined {
    if (!listensAt(this.socket, target, this.#connection.ip)) return undefined;
    if (target.path === '/healthz') return 200;
    return target.path === '/livez' || target.path === '/readyz' ? 404 : 403;
  }

  onStart(): void {
    this.state.working = false;
  }

  onUpgrade(): void {
    if (this.state.working) for (const c of this.#selected()) if (!c.active) c.activate();
  }

  #selected(): readonly Controller[] {
    const { controllers } = this.state.settings;
    return this.#controllers.filter(({ name }) =>
      isSelected(name.replace(/^replication-/, 'replicationcontroller-'), controllers),
    );
  }

  #informersFilled(): void {
    if (this.#informers.synced) this.after(START_US, 'manager.begin', undefined);
  }

  #begin(): void {
    if (this.state.working || !this.elector.leading || !this.#informers.synced) return;
    const selected = this.#selected();
    const container = ownContainer(this);
    const { error, ...cause } = (container && this.#buildError(selected)) ?? {};
    if (error !== undefined) {
      const text = `"Error building controllers" err=${goQuote(error)}`;
      const log = klog('E', this.now, 'controllermanager.go:278', text);
      container!.exit({ ...(cause as Omit<BuildError, 'error'>), log }, 1);
      return;
    }
    this.state.working = true;
    for (const c of selected) c.activate();
  }

  #buildError(selected: readonly Controller[]): BuildError | undefined {
    const { buildError, clusterCIDR: value } = this.state.settings;
    if (buildError) return buildError;
    const error = selected.find((c) => c instanceof NodeIpamController)?.outsider();
    return error ? { kind: 'value', setting: '--cluster-cidr', value, error } : undefined;
  }

  #stand(): void {
    this.state.working = false;
    this.#informers.stop();
    for (const c of this.#controllers) c.deactivate();
  }
}

/** Returns the controllers, in the order of their names upstream. */
function controllersOf(
  actor: ControllerManager,
  api: ApiClient,
  informers: Informers,
  { endpointBatchUs }: ManagerFlags,
): readonly Controller[] {
  const collector = new GarbageCollector(actor, api, informers);
  const requests = requestSource(actor, api, informers);
  return [
    new ReplicationManager(actor, api, informers),
    new EndpointsController(actor, api, informers, endpointBatchUs),
    new EndpointSliceController(actor, api, informers, endpointBatchUs),
    new MirroringController(actor, api, informers),
    new PodGCController(actor, api, informers),
    new ResourceQuotaController(actor, api, informers, collector.monitors),
    new NamespaceController(actor, api, informers),
    new ServiceAccountController(actor, api, informers),
    collector,
    new DaemonSetController(actor, api, informers),
    new JobController(actor, api, informers),
    new DeploymentController(actor, api, informers),
    new ReplicaSetController(actor, api, informers),
    new StatefulSetController(actor, api, informers),
    new NodeIpamController(actor, api, informers, () => actor.state.settings.clusterCIDR),
    new NodeLifecycleController(actor, api, informers, () => actor.state.settings),
    new TaintEvictionController(actor, api, informers),
    new HorizontalController(actor, api, informers),
    new DisruptionController(actor, api, informers),
    new CronJobController(actor, api, informers),
    new PersistentVolumeController(actor, api, informers),
    new AttachDetachController(actor, api, informers),
    new ExpandController(actor, api, informers),
    new EphemeralController(actor, api, informers),
    new PVCProtectionController(actor, api, informers),
    new PVProtectionController(actor, api, informers),
    new TTLController(actor, api, informers),
    new TTLAfterFinishedController(actor, api, informers),
    new RootCACertPublisher(actor, api, informers),
    new TokensController(actor, api, informers),
    new BootstrapSigner(actor, api, informers),
    new TokenCleaner(actor, api, informers),
    new Approver(actor, api, requests),
    new Signer(actor, api, requests),
  ];
}
