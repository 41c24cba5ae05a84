import type { Plugin } from 'vite';

type Edits = readonly (readonly [RegExp, string])[];

/** Replacements in React Flow, after which the bundler drops what they leave unused. */
const FLOW_EDITS: Edits = [
  // These assignments and calls would keep every component, such as the minimap.
  [/^\w+\.displayName = .*$/gm, ''],
  [/\b(memo|fixedForwardRef|create\w+Edge)\((?<=^(const|var) .*)/gm, '/* @__PURE__ */ $&'],
  [/\bjsx\((EdgeRenderer|ConnectionLineWrapper|NodesSelection|UserSelection),/g, 'false && $&'],
  [/\b(Input|Default|Output)Node,$/gm, 'GroupNode,'],
  [/\bxyDrag\.current = XYDrag\(/g, 'if (false) $&'],
  // `CameraView.tsx` turns these off at run time, which the bundler cannot see.
  [/\b(const is(SelectionEnabled|Draggable|Selectable|Focusable) =) .*;$/gm, '$1 false;'],
  [/\b(const moveSelectedNodes =) useMoveSelectedNodes\(\)/g, '$1 undefined'],
  [/\b(const dragging =) (?=useDrag\()/g, '$1 false && '],
  [/^ +useGlobalKeyHandler\(.*$/gm, ''],
];

/** The camera's transitions animate only numbers, so D3 needs no colors, styles or texts for them. */
const TRANSITION_EDITS: Edits = [[/^ {2}(attr|style|text)(Tween)?: transition_\w+,$/gm, '']];
const INTERPOLATE_EDITS: Edits = [
  [/^ +: (t === "string"|b instanceof color) \?.*$/gm, ''],
  [/^var \w+ = (?=\(function |\w+\()/gm, '$&/* @__PURE__ */ '],
];

function editsOf(id: string): Edits {
  if (id.endsWith('d3-transition.mjs')) return TRANSITION_EDITS;
  return id.endsWith('d3-interpolate.mjs') ? INTERPOLATE_EDITS : FLOW_EDITS;
}

/**
 * Removes React Flow's edges, handles, built-in nodes, selection, keys and dragging of nodes from the first download.
 * `CameraView.tsx` uses it only to place, pan and zoom. The development server's dependency optimizer
 * also runs this plugin, so that nothing works there that the build removes.
 */
export function trimFlowPlugin(): Plugin {
  return {
    name: 'trim-flow',
    transform: {
      filter: { id: /@xyflow\/react\/dist\/esm\/index\.m?js$|\/d3-(transition|interpolate)\.mjs$/ },
      handler(library, id) {
        let code = library;
        for (const [from, to] of editsOf(id)) {
          if (code.search(from) < 0) this.error(`${id} no longer has: ${from.source}`);
          code = code.replaceAll(from, to);
        }
        return { code, map: null };
      },
    },
  };
}
