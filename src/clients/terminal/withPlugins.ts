import type { Tool } from '../../engine/shell/Tool.ts';
import { CREATE } from '../kubectl/verbs/create/create.ts';
import { VERBS } from '../kubectl/verbs/verbs.ts';

/**
 * Returns kubectl with plugins: for a verb that it lacks, it runs the program `kubectl-VERB…` with the
 * longest name in `PATH`. Models: kubectl pkg/cmd HandlePluginCommand
 */
export function withPlugins(kubectl: Tool): Tool {
  return (c) => {
    const end = c.args.findIndex((word) => word.startsWith('-'));
    const words = c.args.slice(0, end < 0 ? undefined : end);
    const [verb = '', second = ''] = words;
    const isOwn =
      verb === 'create' ? Object.hasOwn(CREATE.verbs, second) : Object.hasOwn(VERBS, verb);
    const least = verb === 'create' ? 2 : 1;
    for (let count = isOwn || verb === 'help' ? 0 : words.length; count >= least; count--) {
      const name = words.slice(0, count).map((word) => word.replaceAll('-', '_'));
      const path = c.which(['kubectl', ...name].join('-'));
      if (path) return c.exec([path, ...c.args.slice(count)]);
    }
    return kubectl(c);
  };
}
