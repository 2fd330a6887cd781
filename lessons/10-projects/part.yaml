id: projects
title: Projects
summary: Design and build on your own. Tests mark what your files do, and a short report explains your choices.
