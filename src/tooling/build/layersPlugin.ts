import type { AtRule, ChildNode, Plugin } from 'postcss';

/**
 * The cascade layers, weakest first. A rule of a later layer wins, whatever its specificity.
 * React Flow's stylesheet declares `xyflow`, whose rank would otherwise depend on the order of loading.
 */
const LAYERS = ['xyflow', 'reset', 'base', 'panels', 'views', 'page', 'variant'];

/**
 * Returns the layer of a file: its folder below `src/app`. Libraries get none, because Monaco and
 * xterm add rules without a layer at run time, which must keep their rank among the library's own.
 */
function layerOf(file = ''): string | undefined {
  const path = file.replaceAll('\\', '/');
  if (/\/index\.html\b/.test(path)) return 'reset';
  return /\/src\/app\/(base|panels|views|page)\//.exec(path)?.[1];
}

function isLayerBlock(node: ChildNode): node is AtRule {
  return node.type === 'atrule' && node.name === 'layer';
}

/**
 * Puts the rules of each stylesheet into the layer of its folder; a top-level `@layer` block keeps
 * its own. Every stylesheet starts with the order of the layers, since any may be the first to load.
 */
export function layersPlugin(): Plugin {
  return {
    postcssPlugin: 'layers',
    OnceExit(root, { atRule }) {
      const own = root.nodes.filter((node) => layerOf(node.source?.input.file));
      if (own.length === 0) return;
      const block = atRule({ name: 'layer', params: layerOf(root.source?.input.file), nodes: [] });
      for (const node of own) {
        if (!isLayerBlock(node)) block.append(node);
        else if (!LAYERS.includes(node.params)) throw node.error(`unknown layer "${node.params}"`);
      }
      root.prepend(atRule({ name: 'layer', params: LAYERS.join(', ') }), block);
    },
  };
}
