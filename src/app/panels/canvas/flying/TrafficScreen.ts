import type { Rect } from '../../../base/kit/geometry.ts';
import { isNear, courseProgress } from '../../../base/graph/course.ts';
import type { Layout } from '../../../base/graph/layout.ts';
import type { MessageLook } from '../../../base/graph/messageMark.ts';
import type { Route } from '../../../base/graph/route.ts';
import { route } from '../../../base/graph/route.ts';
import { isFolded } from '../../../base/graph/stations.ts';
import type { MarkName } from '../../../base/kit/marks.ts';
import { allColours } from '../../../base/kit/paintMark.ts';
import { modeLook } from '../../../base/kit/modeLooks.ts';
import { readCluster } from '../../../base/stores/clusterStore.ts';
import { runningModes } from '../../../base/stores/runningModes.ts';
import type { Flight, Traffic } from '../../../base/stores/traffic.ts';
import { traffic } from '../../../base/stores/traffic.ts';
import type { Sight, ToPainter } from './ToPainter.ts';

/** Maximum distance at which a click hits a mark, in diagram pixels. */
const REACH_PX = 14;

/** Returns a message's mark; a packet's mark shows the kube-proxy mode. */
function markOf(look: MessageLook, mode: string): MarkName {
  return look.mark === 'p-ipt' ? modeLook(mode).mark : look.mark;
}

/**
 * The page's side of the message animation. Sends only changes to the drawing worker, so that the
 * page paints nothing itself, and finds the mark at a point.
 */
export class TrafficScreen {
  readonly #worker = new Worker(new URL('./trafficWorker.ts', import.meta.url), { type: 'module' });
  #l: Layout;
  #sent: readonly Flight[] = [];
  /** The numbers of those among them that are drawn. */
  readonly #drawn = new Set<number>();
  #clock: Traffic['clock'] | undefined;
  #flow = traffic.flow;
  /** Routes by `from>to`, each with its number in the worker. */
  #ways = new Map<string, { readonly n: number; readonly route: Route } | undefined>();
  /** Routes not yet sent to the worker, and the route count. */
  #fresh: Route[] = [];
  #count = 0;

  constructor(el: HTMLCanvasElement, l: Layout) {
    this.#l = l;
    const canvas = el.transferControlToOffscreen();
    this.#worker.postMessage({ say: 'canvas', canvas } satisfies ToPainter, [canvas]);
  }

  end(): void {
    this.#worker.terminate();
  }

  look(sight: Sight): void {
    this.#post({ say: 'sight', sight });
  }

  /** Sends the colours of a new theme. */
  recolour(): void {
    this.#post({ say: 'colours', colours: allColours() });
  }

  /** Sets the boxes that marks pass beneath. */
  spare(labels: readonly Rect[]): void {
    this.#post({ say: 'labels', labels });
  }

  /** Sets a new layout, which invalidates all routes. */
  layOut(l: Layout): void {
    if (l === this.#l) return;
    this.#l = l;
    this.#ways = new Map();
    this.#fresh = [];
    this.#count = 0;
    this.#sent = [];
    this.#drawn.clear();
    this.#post({ say: 'clear' });
    this.change();
  }

  /** Sends the flights that have started or ended. */
  change(): void {
    const { flights, clock, flow } = traffic;
    let kept = 0;
    const gone: number[] = [];
    for (const f of this.#sent) {
      if (flights[kept] === f) kept++;
      else if (this.#drawn.delete(f.n)) gone.push(f.n);
    }
    const mode = runningModes(readCluster());
    const more = flights.slice(kept).flatMap((f) => {
      const way = this.#way(f.line, f.look);
      if (!way || way.route.length === 0 || !this.#shows(f)) return [];
      this.#drawn.add(f.n);
      const { n, look, start, ms, until, lit, lost } = f;
      return { n, way: way.n, mark: markOf(look, mode), look, start, ms, until, lit, lost };
    });
    const rates = flow === this.#flow || !this.#l.details ? [] : [...flow];
    const flowing = rates.flatMap(([line, count]) => {
      const way = this.#way(line);
      return way ? [[way.n, count] as const] : [];
    });
    this.#sent = flights;
    this.#flow = flow;
    const isSameClock = clock.zero === this.#clock?.zero && clock.stands === this.#clock.stands;
    // Every message makes the worker paint, and the browser compose the page again.
    if (isSameClock && gone.length + more.length + flowing.length === 0) return;
    this.#clock = clock;
    const ways = this.#fresh;
    this.#fresh = [];
    this.#post({ say: 'change', clock, ways, gone, more, flow: flowing });
  }

  /** Returns the newest flight whose mark is at a point of the panel. */
  at(px: number, py: number, s: Sight): Flight | undefined {
    const now = traffic.now();
    const [x, y] = [(px - s.x) / s.zoom, (py - s.y) / s.zoom];
    return traffic.flights.findLast((f) => {
      const way = this.#way(f.line, f.look);
      if (!way || !this.#shows(f) || now < f.start) return false;
      if (!f.lit && s.hidden[f.look.filter]) return false;
      return isNear(way.route, courseProgress(f, now, s.still), x, { y, reach: REACH_PX });
    });
  }

  /** Without Details, the cluster's routine is left out: what no command caused, unless it is lost. */
  #shows({ from, to, lit, lost, look, message }: Flight): boolean {
    const l = this.#l;
    if (l.details || lit || look.line === 'data') return true;
    const routine = message?.root === 0 || look.filter === 'heartbeats';
    return (lost || !routine) && !isFolded(l, from) && !isFolded(l, to);
  }

  #way(line: string, look?: MessageLook) {
    const data = look?.line === 'data';
    const key = data ? `data ${line}` : line;
    if (!this.#ways.has(key)) {
      const [from = '', to = ''] = line.split('>');
      const found = route(this.#l, from, to, data ? 'data' : undefined);
      this.#ways.set(key, found && { n: this.#count++, route: found });
      if (found) this.#fresh.push(found);
    }
    return this.#ways.get(key);
  }

  #post(m: ToPainter): void {
    this.#worker.postMessage(m);
  }
}
