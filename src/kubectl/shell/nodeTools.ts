/** What a node's kernel holds, as its own tools print it. */
export interface NodeKernel {
  /** By `nat`, `filter`, `kube-proxy`, `ipvsadm`, `ipset`. */
  readonly tables: readonly { readonly table: string; readonly text: string }[];
  /** As `conntrack -L` prints them. */
  readonly connections: string;
}

type Tool = (args: readonly string[], k: NodeKernel) => string;

function texts(k: NodeKernel, tables: readonly string[]): string {
  return k.tables
    .filter((t) => tables.includes(t.table))
    .map((t) => t.text)
    .join('');
}

/** Returns the table named by `-t`, or all tables. */
function saved(args: readonly string[], k: NodeKernel): string {
  const i = args.indexOf('-t');
  return texts(k, i < 0 ? ['nat', 'filter'] : [args[i + 1] ?? '']);
}

/** Tools by command-line prefix. */
const TOOLS: Readonly<Record<string, Tool>> = {
  'iptables-save': saved,
  'nft list ruleset': (_, k) => texts(k, ['kube-proxy']),
  'nft list table ip kube-proxy': (_, k) => texts(k, ['kube-proxy']),
  'ipvsadm -Ln': (_, k) => texts(k, ['ipvsadm']),
  'ipset list': (_, k) => texts(k, ['ipset']),
  'conntrack -L': (_, k) => k.connections,
};

/** Tools that a node has, as one types them. */
export const NODE_TOOLS = Object.keys(TOOLS);

/** Returns a command's output on a node, or undefined if it is not modelled. */
export function onNode(words: readonly string[], k: NodeKernel): string | undefined {
  const own = words[0] === 'sudo' ? words.slice(1) : words;
  const line = own.join(' ');
  const tool = NODE_TOOLS.find((t) => line === t || line.startsWith(`${t} `));
  return tool === undefined ? undefined : TOOLS[tool]!(own, k);
}
