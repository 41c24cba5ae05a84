import type { Measure } from '../../../course/lessons/lecture/Lecture.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import type { RequestPath } from '../../../protocol/requestPath.ts';
import type { TraceRowView } from '../../../protocol/rows.ts';
import { FIRST_SCREEN } from '../../base/screen/screenFields.ts';
import { binaryOf } from '../../base/story/actors.ts';
import { readLosses, survivedBy } from '../../views/controlplane/members/losses.ts';

/** What a measure reads: the cluster, the messages of its chapter and the requests of its step. */
interface Sources {
  readonly order: SendOrder;
  readonly rows: readonly TraceRowView[];
  readonly requests: readonly RequestPath[];
}

function listed(names: readonly string[]): string {
  return [...new Set(names)].sort().join(' ') || 'none';
}

/** Reads the answer to a question from the engine. */
export async function readMeasure(measure: Measure, sources: Sources): Promise<string> {
  const { working, receivers, survives, retries, fastest } = measure;
  const { order, rows, requests } = sources;
  if (survives) return String(survivedBy((await readLosses([survives], order))[0]!));
  if (receivers) {
    const sent = rows.filter((r) => r.kind !== 'work' && binaryOf(r.from) === receivers);
    return listed(sent.map((r) => binaryOf(r.to)));
  }
  if (fastest) {
    const { runners, winners } = await import('../../views/traffic/race/runners.ts');
    return listed(winners(runners(fastest, FIRST_SCREEN.backend)));
  }
  if (retries) {
    const again = requests.filter((r) => r.setting.service.name === retries && r.dials.length > 1);
    return listed(again.map((r) => r.setting.mode));
  }
  const { components } = await order({ ask: 'inventory', kinds: [] });
  const up = components.filter((c) => c.binary === working && c.state !== 'down');
  return String(up.filter((c) => c.state !== 'standby').length);
}
