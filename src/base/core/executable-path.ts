// Where `setup` installs the hpcha-tui executable on a controller.

export const executablePath = '/usr/local/lib/hpcha/hpcha-tui';
