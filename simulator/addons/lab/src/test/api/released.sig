#Signature file v4.1
#Version 1.0

CLSS public final dsqlsim.lab.browser.BundledTexts
cons public init()
intf org.teavm.classlib.ResourceSupplier
meth public java.lang.String[] supplyResources(org.teavm.classlib.ResourceSupplierContext)
supr java.lang.Object
hfds OTHERS

CLSS public final dsqlsim.lab.browser.WorkerCalls
innr public abstract interface static EventCallback
innr public abstract interface static ProgressCallback
meth public static java.lang.String assess(java.lang.String,java.lang.String,org.teavm.jso.core.JSArrayReader<org.teavm.jso.core.JSString>,java.lang.String,dsqlsim.lab.browser.WorkerCalls$ProgressCallback,dsqlsim.lab.browser.WorkerCalls$EventCallback) throws dsqlsim.scenario.InvalidScenario
meth public static java.lang.String assessUntil(java.lang.String,java.lang.String,org.teavm.jso.core.JSArrayReader<org.teavm.jso.core.JSString>,java.lang.String,dsqlsim.lab.browser.WorkerCalls$ProgressCallback,dsqlsim.lab.browser.WorkerCalls$EventCallback,java.lang.String) throws dsqlsim.scenario.InvalidScenario
meth public static java.lang.String breakpoints()
meth public static java.lang.String check(java.lang.String,java.lang.String,org.teavm.jso.core.JSArrayReader<org.teavm.jso.core.JSString>)
meth public static java.lang.String compare(java.lang.String,java.lang.String,org.teavm.jso.core.JSArrayReader<org.teavm.jso.core.JSString>,dsqlsim.lab.browser.WorkerCalls$ProgressCallback) throws dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
meth public static java.lang.String diff(java.lang.String,java.lang.String,org.teavm.jso.core.JSArrayReader<org.teavm.jso.core.JSString>,java.lang.String,java.lang.String,org.teavm.jso.core.JSArrayReader<org.teavm.jso.core.JSString>,dsqlsim.lab.browser.WorkerCalls$ProgressCallback) throws dsqlsim.scenario.InvalidScenario
meth public static java.lang.String gallery()
meth public static java.lang.String model()
meth public static java.lang.String pull(java.lang.String,java.lang.String,double)
meth public static java.lang.String ranges(java.lang.String,java.lang.String,org.teavm.jso.core.JSArrayReader<org.teavm.jso.core.JSString>,dsqlsim.lab.browser.WorkerCalls$ProgressCallback) throws dsqlsim.scenario.InvalidScenario,java.lang.InterruptedException
meth public static java.lang.String regions()
meth public static java.lang.String run(java.lang.String,java.lang.String,org.teavm.jso.core.JSArrayReader<org.teavm.jso.core.JSString>,dsqlsim.lab.browser.WorkerCalls$ProgressCallback) throws dsqlsim.scenario.InvalidScenario
meth public static java.lang.String schema()
meth public static java.lang.String step(java.lang.String,java.lang.String,org.teavm.jso.core.JSArrayReader<org.teavm.jso.core.JSString>,java.lang.String,double,java.lang.String,boolean,dsqlsim.lab.browser.WorkerCalls$ProgressCallback) throws dsqlsim.scenario.InvalidScenario
meth public static void main(java.lang.String[])
supr java.lang.Object

CLSS public abstract interface static dsqlsim.lab.browser.WorkerCalls$EventCallback
 outer dsqlsim.lab.browser.WorkerCalls
intf org.teavm.jso.JSObject
meth public abstract void send(java.lang.String)

CLSS public abstract interface static dsqlsim.lab.browser.WorkerCalls$ProgressCallback
 outer dsqlsim.lab.browser.WorkerCalls
intf org.teavm.jso.JSObject
meth public abstract void tell(double)

CLSS abstract interface dsqlsim.lab.browser.package-info

CLSS public abstract interface !annotation java.lang.Deprecated
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[CONSTRUCTOR, FIELD, LOCAL_VARIABLE, METHOD, PACKAGE, MODULE, PARAMETER, TYPE])
intf java.lang.annotation.Annotation
meth public abstract !hasdefault boolean forRemoval()
meth public abstract !hasdefault java.lang.String since()

CLSS public java.lang.Object
cons public init()
meth protected java.lang.Object clone() throws java.lang.CloneNotSupportedException
meth protected void finalize() throws java.lang.Throwable
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="9")
meth public boolean equals(java.lang.Object)
meth public final java.lang.Class<?> getClass()
meth public final void notify()
meth public final void notifyAll()
meth public final void wait() throws java.lang.InterruptedException
meth public final void wait(long) throws java.lang.InterruptedException
meth public final void wait(long,int) throws java.lang.InterruptedException
meth public int hashCode()
meth public java.lang.String toString()

CLSS public abstract interface java.lang.annotation.Annotation
meth public abstract boolean equals(java.lang.Object)
meth public abstract int hashCode()
meth public abstract java.lang.Class<? extends java.lang.annotation.Annotation> annotationType()
meth public abstract java.lang.String toString()

CLSS public abstract interface !annotation java.lang.annotation.Documented
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation java.lang.annotation.Inherited
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface !annotation java.lang.annotation.Retention
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.annotation.RetentionPolicy value()

CLSS public abstract interface !annotation java.lang.annotation.Target
 anno 0 java.lang.annotation.Documented()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[ANNOTATION_TYPE])
intf java.lang.annotation.Annotation
meth public abstract java.lang.annotation.ElementType[] value()

CLSS public abstract interface org.teavm.classlib.ResourceSupplier
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")
meth public abstract java.lang.String[] supplyResources(org.teavm.classlib.ResourceSupplierContext)

CLSS public abstract interface !annotation org.teavm.jso.JSFunctor
 anno 0 java.lang.annotation.Inherited()
 anno 0 java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy value=RUNTIME)
 anno 0 java.lang.annotation.Target(java.lang.annotation.ElementType[] value=[TYPE])
intf java.lang.annotation.Annotation

CLSS public abstract interface org.teavm.jso.JSObject
meth public <%0 extends org.teavm.jso.JSObject> {%%0} cast()
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="")

