/** Returns the button that leads on from the current task. */
export function mainButton(): HTMLElement | null {
  return document.querySelector('.task-actions > :last-child');
}

/** Runs the action of a button that then disappears. The task's main button takes the focus. */
export async function keepingFocus(action: () => unknown): Promise<void> {
  await action();
  requestAnimationFrame(() => {
    if (document.activeElement === document.body) mainButton()?.focus();
  });
}
