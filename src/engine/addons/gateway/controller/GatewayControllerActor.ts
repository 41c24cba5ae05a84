import { ApiClient } from '../../../client/ApiClient.ts';
import { Actor } from '../../../sim/Actor.ts';
import type { Simulation } from '../../../sim/Simulation.ts';
import type { OwnContainer } from '../../../startup/OwnContainer.ts';
import { reportTimeout } from '../../reportTimeout.ts';
import { GatewayController } from './GatewayController.ts';
import { reportRefusal } from '../../../client/reportRefusal.ts';

/**
 * The process `<machine>/gateway-controller`: runs while a container of the add-on's controller does
 * on its machine, with the rights of its ServiceAccount.
 */
export class GatewayControllerActor extends Actor {
  readonly controller: GatewayController;

  constructor(
    sim: Simulation,
    machine: string,
    servers: () => readonly Actor[],
    container: OwnContainer,
  ) {
    super(sim, machine, 'gateway-controller');
    const accounts = 'system:serviceaccounts';
    const groups = [accounts, `${accounts}:gateway-system`, 'system:authenticated'];
    const user = { username: 'system:serviceaccount:gateway-system:gateway-controller', groups };
    const api = new ApiClient(this, {
      user,
      userAgent: 'gateway-controller',
      servers,
      onAnswer: (step, response) => {
        reportRefusal(this, container, step, response);
        reportTimeout(this, container, step, response);
      },
    });
    this.controller = new GatewayController(this, api, container);
  }
}
