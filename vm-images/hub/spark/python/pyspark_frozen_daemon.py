"""PySpark's daemon. Its workers collect garbage after each task, and so would visit every object of every module."""

import gc

from pyspark.daemon import manager

gc.freeze()
manager()
