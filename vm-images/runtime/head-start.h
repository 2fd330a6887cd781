/* Gives containers most of the CPU for a moment, and returns at once. Does nothing outside the emulator. */
void give_head_start(void);
