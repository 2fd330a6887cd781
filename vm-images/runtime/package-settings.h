/* Gives the processes of an image that is not the catalogue's what they need to reach the sandbox's indexes. */
#ifndef DRYDOCK_PACKAGE_SETTINGS_H
#define DRYDOCK_PACKAGE_SETTINGS_H

#include <stddef.h>

/* Whether the container of this config.json needs them. */
int lacks_package_settings(const char *config, size_t length);

/* `text`: a config.json, or the process file of an `exec`, in a buffer of `size` bytes. Returns its new length. */
size_t add_package_settings(char *text, size_t length, size_t size);

#endif
