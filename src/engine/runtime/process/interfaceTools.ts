import type { NamespaceReader } from '../../network/interfaces/tools/NamespaceReader.ts';
import { NAMESPACE_READERS } from '../../network/interfaces/tools/namespaceReaders.ts';
import type { Tool } from '../../shell/Tool.ts';
import { printLines } from '../../shell/tools/input.ts';
import type { Container } from './Container.ts';
import { imageHasTool } from './imageTools.ts';

function reading(container: Container, reader: NamespaceReader): Tool {
  return (c) => {
    // `ss` comes with iproute2, whose `ip` replaces the applet.
    const isReplaced =
      c.name === 'ip' && imageHasTool(container.facts.image, 'ss', container.installed);
    const lines = reader({
      args: c.args,
      namespace: container.networkNamespace(),
      busybox: c.busybox && !isReplaced,
      uid: c.user.uid,
      omits: (feature) => c.err(`${c.name}: not modelled: ${feature}\n`),
    });
    return printLines(c, lines);
  };
}

/** `ip`, `ss` and the other readers of a container's network namespace, by name. */
export const INTERFACE_TOOLS = NAMESPACE_READERS.map(
  ([name, reader]) => [name, (container: Container) => reading(container, reader)] as const,
);
