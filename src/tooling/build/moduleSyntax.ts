import { posix } from 'node:path';
import { parseSync } from 'vite';

/** An import of named values from another source file or a package. */
export interface Import {
  /** The absolute path of a source file, or the name of a package. */
  readonly file: string;
  /** The names as that file exports them. */
  readonly names: readonly string[];
  /** The same names as the importer uses them. */
  readonly localNames: readonly string[];
  /** The position of the statement in the importer's code. */
  readonly start: number;
  readonly end: number;
}

/** What the build needs to know about a module. Imports and exports of types are left out. */
interface ModuleSyntax {
  /** The statements that import only named values from a source file. */
  readonly imports: readonly Import[];
  /** The same for packages. */
  readonly packageImports: readonly Import[];
  /** The source files that load with the module, through any form of import or export. */
  readonly staticSources: readonly string[];
  readonly dynamicSources: readonly string[];
  /** The exported function declarations, apart from async functions. */
  readonly functions: readonly string[];
  readonly exportsClass: boolean;
}

type Statement = ReturnType<typeof parseSync>['program']['body'][number];

const isSource = (specifier: string): boolean => /^\..*\.tsx?$/.test(specifier);

function namedImport(statement: Statement): Import | undefined {
  if (statement.type !== 'ImportDeclaration' || statement.importKind === 'type') return undefined;
  const { specifiers, source, start, end } = statement;
  const named = specifiers.filter((specifier) => specifier.type === 'ImportSpecifier');
  if (named.length === 0 || named.length < specifiers.length) return undefined;
  const values = named.filter(({ importKind }) => importKind !== 'type');
  const names = values.map(({ imported }) => ('name' in imported ? imported.name : imported.raw!));
  return {
    file: source.value,
    names,
    localNames: values.map(({ local }) => local.name),
    start,
    end,
  };
}

function loadedBy(statement: Statement): string | undefined {
  if (statement.type === 'ImportDeclaration')
    return statement.importKind === 'type' ? undefined : statement.source.value;
  if (statement.type === 'ExportNamedDeclaration' || statement.type === 'ExportAllDeclaration')
    return statement.exportKind === 'type' ? undefined : statement.source?.value;
  return undefined;
}

function parse(code: string, file: string): ModuleSyntax {
  const { program, module } = parseSync(file, code);
  const resolve = (specifier: string): string => posix.join(file, '..', specifier);
  const named = program.body.flatMap((statement) => namedImport(statement) ?? []);
  const exported = program.body.flatMap((statement) =>
    statement.type === 'ExportNamedDeclaration' ? (statement.declaration ?? []) : [],
  );
  return {
    imports: named
      .filter((one) => isSource(one.file) && one.file.endsWith('.ts'))
      .map((one) => ({ ...one, file: resolve(one.file) })),
    packageImports: named.filter((one) => !one.file.startsWith('.')),
    staticSources: program.body
      .flatMap((statement) => loadedBy(statement) ?? [])
      .filter(isSource)
      .map(resolve),
    dynamicSources: module.dynamicImports
      .map(({ moduleRequest: { start, end } }) => code.slice(start + 1, end - 1))
      .filter((specifier) => isSource(specifier) && !specifier.includes('${'))
      .map(resolve),
    functions: exported.flatMap((one) =>
      one.type === 'FunctionDeclaration' && !one.async ? one.id!.name : [],
    ),
    exportsClass: exported.some(({ type }) => type === 'ClassDeclaration'),
  };
}

/** The plans of one build ask about each file many times. */
const parsed = new Map<string, { readonly code: string; readonly syntax: ModuleSyntax }>();

/** Returns what a module imports and exports. Syntax errors are left for the bundler to report. */
export function syntaxOf(code: string, file: string): ModuleSyntax {
  if (parsed.get(file)?.code !== code) parsed.set(file, { code, syntax: parse(code, file) });
  return parsed.get(file)!.syntax;
}

/** Returns a module's code with new statements in place of its named imports from some files. */
export function replaceImports(
  code: string,
  file: string,
  from: readonly Pick<Import, 'file'>[],
  replacement: (replaced: Import) => string,
): string {
  if (from.length === 0) return code;
  const { imports, packageImports } = syntaxOf(code, file);
  return [...imports, ...packageImports]
    .filter((one) => from.some((wanted) => wanted.file === one.file))
    .sort((x, y) => y.start - x.start)
    .reduce((text, one) => text.slice(0, one.start) + replacement(one) + text.slice(one.end), code);
}

/** Returns the statement that imports these names. */
export function importStatement({
  file,
  names,
  localNames,
}: Omit<Import, 'start' | 'end'>): string {
  const entries = names.map((name, index) => `${name} as ${localNames[index]}`);
  return `import { ${entries.join(', ')} } from ${JSON.stringify(file)};`;
}
