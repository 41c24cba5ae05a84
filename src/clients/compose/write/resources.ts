import { ComposeError } from '../Conversion.ts';
import type { ComposeFile } from '../read/ComposeFile.ts';
import type { Item } from '../read/Item.ts';

const UNITS = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi'];

/** Returns a size of Compose, whose `m` is 1,024 × 1,024, in bytes. Docker's -1 for no limit gives 0. */
export function bytesOf(item: Item, text = item.text()): number {
  if (text === '-1') return 0;
  const [, number, unit = ''] = /^(\d{1,16}(?:\.\d*)?|\.\d+) ?([kmgtp])?i?b?$/i.exec(text) ?? [];
  const bytes = Math.floor(Number(number) * 1024 ** ' kmgtp'.indexOf(unit.toLowerCase()));
  if (Number.isSafeInteger(bytes)) return bytes;
  return item.refuse({ en: 'a size such as 512m', ko: '512m 같은 크기' });
}

/** Returns bytes as a quantity: `512Mi`. */
export function sizeText(bytes: number): string {
  const power = UNITS.findLastIndex((_, i) => bytes % 1024 ** i === 0);
  return `${bytes / 1024 ** power}${UNITS[power]}`;
}

function millicoresOf(item: Item): number {
  const text = item.text();
  if (text === '-1') return 0;
  if (/^(?:\d{1,6}(?:\.\d*)?|\.\d+)$/.test(text)) return Math.round(Number(text) * 1000);
  return item.refuse({ en: 'a number of CPUs such as 0.5', ko: '0.5 같은 CPU 수' });
}

const coresText = (m: number): string => (m % 1000 === 0 ? `${m / 1000}` : `${m}m`);

/** Returns a container's `resources`. As in Docker, 0 is no limit. */
export function resourcesOf(file: ComposeFile, service: Item): object | undefined {
  const deployed = service.get('deploy')?.get('resources');
  const of = (section: string, key: string): Item | undefined => deployed?.get(section)?.get(key);
  const limits: Record<string, string> = {};
  const requests: Record<string, string> = {};
  const unreserved: Item[] = [];
  for (const [name, limitAt, requestAt, amountOf, written] of [
    [
      'cpu',
      of('limits', 'cpus') ?? service.get('cpus'),
      of('reservations', 'cpus'),
      millicoresOf,
      coresText,
    ],
    [
      'memory',
      of('limits', 'memory') ?? service.get('mem_limit'),
      of('reservations', 'memory') ?? service.get('mem_reservation'),
      bytesOf,
      sizeText,
    ],
  ] as const) {
    const [limit = 0, request = 0] = [limitAt, requestAt].map((item) => item && amountOf(item));
    if (limit > 0 && request > limit)
      throw new ComposeError(requestAt!.line, {
        en: `The reservation is larger than the limit on line ${limitAt!.line}. Lower the reservation or raise the limit.`,
        ko: `예약이 ${limitAt!.line}행의 제한보다 큽니다. 예약을 줄이거나 제한을 늘리세요.`,
      });
    if (limit > 0) limits[name] = written(limit);
    if (request > 0) requests[name] = written(request);
    else if (limit > 0) unreserved.push(limitAt!);
  }
  if (unreserved[0])
    file.changed(unreserved[0], {
      en: '**Without a reservation, the limit is also used as the request:** the Pod can run only on a node with that much free capacity. To request less, add a reservation.',
      ko: '**예약이 없으면 제한이 곧 요청량입니다.** 그만큼 여유가 있는 노드가 필요합니다. 요청량을 줄이려면 예약을 추가하세요.',
    });
  const given = Object.entries({ requests, limits }).filter(([, v]) => Object.keys(v).length > 0);
  return given.length > 0 ? Object.fromEntries(given) : undefined;
}
