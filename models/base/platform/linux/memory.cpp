// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/memory.h"

#ifdef DLO_TCMALLOC
#include <gperftools/malloc_extension_c.h>
#endif

namespace dlo::platform {

void releaseFreeMemory()
{
#ifdef DLO_TCMALLOC
    MallocExtension_ReleaseFreeMemory();
#endif
}

} // namespace dlo::platform
