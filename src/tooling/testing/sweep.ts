/**
 * Returns every case of a sweep over sizes, languages or seeds, or only a sample if `KUBARIUM_SWEEPS`
 * is `sample`, as in `.ci/run`.
 */
export function sweep<Cases>(all: Cases, sample: Cases): Cases {
  return process.env['KUBARIUM_SWEEPS'] === 'sample' ? sample : all;
}
