import { durationText } from '../../../go/duration.ts';
import type { Tool, ToolContext } from '../../../shell/Tool.ts';
import { klogLine } from '../../programs/common.ts';
import { withFlags } from './withFlags.ts';

const FLAGS = { 'log-lines-total': 0, 'run-duration': { us: 0 } };
const NAME_LETTERS = 'bcdfghjklmnpqrstvwxz2456789';

function requestLine(c: ToolContext): string {
  const below = (n: number): number => Math.floor(c.random() * n);
  const method = ['GET', 'POST', 'PUT'][below(3)];
  const namespace = ['kube-system', 'default', 'ns'][below(3)];
  const name = Array.from({ length: 3 + below(2) }, () => NAME_LETTERS[below(NAME_LETTERS.length)]);
  return `${method} /api/v1/namespaces/${namespace}/pods/${name.join('')} ${200 + below(400)}`;
}

/** Writes klog's fatal line, and returns its exit code. */
function fatal(c: ToolContext, line: number, message: string): number {
  c.err(`F${klogLine(c.now, `logs_generator.go:${line}`, message).slice(1)}`);
  return 255;
}

/** `agnhost logs-generator` spreads numbered lines over a duration. Models: test/images/agnhost/logs-generator */
export const logsGenerator: Tool<number> = withFlags(
  FLAGS,
  (c: ToolContext<number>, { 'log-lines-total': total, 'run-duration': { us } }) => {
    if (total <= 0) return fatal(c, 64, `Invalid total number of lines: ${total}`);
    if (us <= 0) return fatal(c, 68, `Invalid duration: ${durationText(us)}`);
    const written = c.state ?? 0;
    if (written === total) return 0;
    c.err(klogLine(c.now, 'logs_generator.go:76', `${written} ${requestLine(c)}`));
    c.state = written + 1;
    return { until: c.now + Math.floor(us / total) };
  },
  { t: 'log-lines-total', d: 'run-duration' },
);
