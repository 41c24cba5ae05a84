import type { ApiResponse } from '../api/Request.ts';
import { listedCollection } from '../client/listedCollection.ts';
import { failedListLine } from '../client/reportRefusal.ts';
import { API_SERVICE_TIMEOUT, lacksServices } from '../network/kernel/lacksServices.ts';
import type { Actor } from '../sim/Actor.ts';
import type { OwnContainer } from '../startup/OwnContainer.ts';

/** Logs a list of an add-on that cannot leave its node. `reportRefusal` withdraws the failure. */
export function reportTimeout(
  actor: Actor,
  container: OwnContainer,
  step: string,
  { code }: ApiResponse,
): void {
  const list = code === 0 && lacksServices(actor) && listedCollection(actor, step);
  if (!list) return;
  const log = failedListLine(actor, list.type, API_SERVICE_TIMEOUT);
  container.cripple({ kind: 'dependency', log });
}
