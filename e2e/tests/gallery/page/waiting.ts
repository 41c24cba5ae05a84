/** Resolves once a condition holds. */
export async function until(holds: () => unknown): Promise<void> {
  do await window.kubarium.shown();
  while (!holds());
}

/** Resolves once the page has its answers and no longer changes. A picture measures its box first. */
export async function untilStill(): Promise<void> {
  let hasChanged = false;
  const observer = new MutationObserver(() => (hasChanged = true));
  observer.observe(document.body, { subtree: true, childList: true, attributes: true });
  await until(() => {
    const wasStill = !hasChanged;
    hasChanged = false;
    return wasStill && document.fonts.status === 'loaded';
  });
  observer.disconnect();
  for (const animation of document.getAnimations())
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
}
