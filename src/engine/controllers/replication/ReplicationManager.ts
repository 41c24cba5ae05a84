import type { ApiClient } from '../../client/ApiClient.ts';
import type { Actor } from '../../sim/Actor.ts';
import type { Informers } from '../common/Informers.ts';
import { ReplicaController } from '../common/ReplicaController.ts';

/**
 * Keeps the desired number of Pods of a ReplicationController, as for a ReplicaSet.
 * Models: pkg/controller/replication/replication_controller.go
 */
export class ReplicationManager extends ReplicaController {
  constructor(actor: Actor, api: ApiClient, informers: Informers) {
    super(actor, api, informers, {
      name: 'replication-controller',
      version: 'v1',
      kind: 'ReplicationController',
      resource: 'replicationcontrollers',
      countsTerminating: false,
    });
  }
}
